package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Membership;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine as the engine of one generation sees it. It takes the {@link Seal}s out, and
 * gives the state nothing that was decided after the generation was closed.
 *
 * <p>Invariant: while the generation is closed, the state stays before the position of the {@link
 * Seal.Close}, and no snapshot is taken. So a node that starts again, and one that was behind, see
 * the seals too.
 *
 * <p>Invariant: after {@link Seal.Open} it never touches the state again, which then belongs to the
 * next generation.
 */
final class GenerationMachine implements StateMachine {

    /** Hears of seals, on the apply thread of the engine. */
    interface Listener {
        void closed(Closing closing);

        void reopened(Closing closing, String reason);

        void opened(Closing closing, Generation next);
    }

    /**
     * A generation that is closed.
     *
     * @param position the position of the command that closed it
     */
    record Closing(long position, Seal.Close order) {}

    private final StateMachine state;
    private final Generation generation;
    private final Listener listener;
    private volatile @Nullable Closing closing;
    private volatile @Nullable Generation next;

    /** The newest position that the engine has handed over. */
    private long seen;

    /** The newest position that the state was given a command for. */
    private long lastCommand;

    /**
     * @param contained the position that the state is at
     */
    GenerationMachine(
            StateMachine state, Generation generation, Listener listener, long contained) {
        this.state = state;
        this.generation = generation;
        this.listener = listener;
        this.lastCommand = contained;
    }

    /** The state machine of a generation that has ended, and whose engine only helps others. */
    static GenerationMachine ended(
            StateMachine state, Generation generation, Generation next, Listener listener) {
        GenerationMachine ended = new GenerationMachine(state, generation, listener, 0);
        ended.next = next;
        ended.seen = next.start();
        return ended;
    }

    /** Whether a state at this position contains all that was decided before the generation. */
    static boolean isWhole(long position, Generation generation) {
        return position >= generation.lastCommand();
    }

    /** Why no command counts at present, or nothing if commands count. */
    @Nullable Closing closing() {
        return closing;
    }

    /** Whether commands count. */
    boolean isOpen() {
        return closing == null && next == null;
    }

    /** Whether the next generation has begun, and the state belongs to it. */
    boolean isOver() {
        return next != null;
    }

    @Override
    public long lastApplied() {
        if (next != null) {
            return seen;
        }
        long contained = state.lastApplied();
        long known =
                isWhole(contained, generation)
                        ? Math.max(contained, generation.start())
                        : contained;
        return Math.max(seen, known);
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        List<Bytes> results =
                isOpen() && !hasSeal(decisions)
                        ? applyToState(decisions)
                        : applyOneByOne(decisions);
        seen = decisions.get(decisions.size() - 1).position();
        return results;
    }

    private static boolean hasSeal(List<Decision> decisions) {
        for (Decision decision : decisions) {
            if (Seal.isSeal(decision.command())) {
                return true;
            }
        }
        return false;
    }

    private List<Bytes> applyOneByOne(List<Decision> decisions) {
        List<Bytes> results = new ArrayList<>(decisions.size());
        for (Decision decision : decisions) {
            if (Seal.isSeal(decision.command())) {
                advanceTo(decision.position() - 1);
                results.add(take(Seal.decode(decision.command()), decision.position()));
                advanceTo(decision.position());
            } else if (isOpen()) {
                results.addAll(applyToState(List.of(decision)));
            } else {
                results.add(Seal.VOID);
            }
        }
        return results;
    }

    /** The state reaches the same position at a seal, however the decisions were batched. */
    private void advanceTo(long position) {
        if (isOpen() && state.lastApplied() < position) {
            state.skipTo(position);
        }
    }

    private List<Bytes> applyToState(List<Decision> decisions) {
        lastCommand = decisions.get(decisions.size() - 1).position();
        return state.apply(generation.epochs() == 0 ? decisions : withEpochs(decisions));
    }

    private List<Decision> withEpochs(List<Decision> decisions) {
        List<Decision> counted = new ArrayList<>(decisions.size());
        for (Decision decision : decisions) {
            counted.add(
                    new Decision(
                            decision.position(),
                            generation.epochs() + decision.epoch(),
                            decision.command()));
        }
        return counted;
    }

    /** Only the first seal of each step counts. */
    private Bytes take(Seal seal, long position) {
        Closing present = closing;
        if (next != null) {
            return Seal.VOID;
        }
        if (seal instanceof Seal.Close order && present == null) {
            Closing closed = new Closing(position, order);
            closing = closed;
            listener.closed(closed);
            return Seal.CLOSED;
        }
        if (seal instanceof Seal.Open open
                && present != null
                && open.closedAt() == present.position()) {
            Generation following = following(present, open, position);
            next = following;
            listener.opened(present, following);
        } else if (seal instanceof Seal.Reopen reopen
                && present != null
                && reopen.closedAt() == present.position()) {
            closing = null;
            listener.reopened(present, reopen.reason());
        }
        return Seal.VOID;
    }

    private Generation following(Closing closed, Seal.Open open, long position) {
        return new Generation(
                generation.number() + 1,
                closed.order().engine(),
                closed.order().settings(),
                Membership.initial(open.members()),
                position,
                lastCommand,
                open.versions(),
                open.epochs(),
                generation.origin());
    }

    @Override
    public void skipTo(long position) {
        seen = Math.max(seen, position);
        if (isOpen()) {
            state.skipTo(position);
        }
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        return isOpen() ? state.prepareSnapshot() : new NoSnapshot();
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        if (next != null) {
            throw new IOException(generation + " has ended, and takes no snapshot");
        }
        state.restore(position, in);
        closing = null;
        seen = position;
        lastCommand = position;
    }

    /** Nothing: the state belongs to the node. */
    @Override
    public void close() {}

    /** Older than any snapshot, so that an engine does not store it. */
    private static final class NoSnapshot implements StateSnapshot {
        @Override
        public long position() {
            return 0;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            throw new IOException("the engine is being changed");
        }

        @Override
        public void close() {}
    }
}
