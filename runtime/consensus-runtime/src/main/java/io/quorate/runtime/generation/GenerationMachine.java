package io.quorate.runtime.generation;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Membership;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.host.apply.Holding;
import io.quorate.runtime.host.apply.InitialData;
import io.quorate.runtime.support.StateWithCommands;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state machine as the engine of one generation sees it. It interprets {@link Seal} commands itself, and keeps
 * every command that is decided after {@link Seal.Close} away from the real state machine.
 *
 * <p>Invariant: while the generation is closed, the state stays below the position of the {@link Seal.Close}, and no
 * snapshot is taken. So a node that restarts or catches up also applies the seals.
 *
 * <p>Invariant: after {@link Seal.Open}, this object never touches the state again, because the state belongs to the
 * next generation.
 */
final class GenerationMachine implements StateMachine, Holding, InitialData.Source {

    /** Is notified of each {@link Seal} that takes effect, on the engine's apply thread. */
    interface Listener {
        void closed(Closing closing);

        void reopened(Closing closing, String reason);

        void opened(Closing closing, Generation next);
    }

    /**
     * The {@link Seal.Close} that has closed the generation.
     *
     * @param position the position at which that seal was decided
     */
    record Closing(long position, Seal.Close order) {}

    private final StateMachine state;
    private final Generation generation;
    private final Listener listener;
    private volatile @Nullable Closing closing;
    private volatile @Nullable Generation next;

    /** The highest position that the engine has applied, skipped or restored. */
    private long lastPosition;

    /**
     * The position of the last command applied to the wrapped state machine. After a start or a restore it may be
     * higher, since only the state's own position is known then.
     */
    private long lastCommand;

    /** @param contained the last applied position of {@code state} */
    GenerationMachine(StateMachine state, Generation generation, Listener listener, long contained) {
        this.state = state;
        this.generation = generation;
        this.listener = listener;
        this.lastCommand = contained;
        this.closing = firstClosing();
    }

    /** A {@link RestoredGeneration} is closed from its first position on. */
    private @Nullable Closing firstClosing() {
        return generation.isRestored()
                ? new Closing(
                        generation.lastCommand() + 1,
                        new Seal.Close(generation.engine(), generation.settings(), List.of()))
                : null;
    }

    /** Creates the state machine for an old engine that runs only to serve its log to lagging peers. */
    static GenerationMachine ended(StateMachine state, Generation generation, Generation next, Listener listener) {
        GenerationMachine ended = new GenerationMachine(state, generation, listener, 0);
        ended.next = next;
        // The log of a restored generation never reaches the start of the next one.
        ended.lastPosition = generation.isRestored() ? generation.lastCommand() : next.start();
        return ended;
    }

    /** Whether a state at {@code position} contains all commands decided before {@code generation}. */
    static boolean containsHistory(long position, Generation generation) {
        return position >= generation.lastCommand();
    }

    /** The {@link Seal.Close} that has closed the generation; null if the generation is open. */
    @Nullable
    Closing closing() {
        return closing;
    }

    /** Whether decided commands are applied to the state. */
    boolean isOpen() {
        return closing == null && next == null;
    }

    /** Whether {@link Seal.Open} was applied, so that the state belongs to the next generation. */
    boolean isOver() {
        return next != null;
    }

    /** A later generation begins with a snapshot. */
    @Override
    public Optional<InitialData> initialData() {
        return generation.number() == 0 ? InitialData.of(state) : Optional.empty();
    }

    @Override
    public long lastApplied() {
        if (next != null) {
            return lastPosition;
        }
        long contained = state.lastApplied();
        long known = containsHistory(contained, generation) ? Math.max(contained, generation.start()) : contained;
        return Math.max(lastPosition, known);
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        return apply(decisions, own -> new Applied(state.apply(own), null)).results();
    }

    @Override
    public Applied applyUntilHeld(List<Decision> decisions) {
        return apply(decisions, own -> Holding.apply(state, own));
    }

    @Override
    public boolean awaitsVerdict() {
        return state instanceof Holding holding && holding.awaitsVerdict();
    }

    private Applied apply(List<Decision> decisions, Function<List<Decision>, Applied> toState) {
        long first = decisions.get(0).position();
        check(first > lastPosition, "position %d is applied after position %d", first, lastPosition);
        check(
                first > generation.start(),
                "generation %d applies position %d, but starts after %d",
                generation.number(),
                first,
                generation.start());
        Applied applied =
                isOpen() && !hasSeal(decisions) ? applyToState(decisions, toState) : applyOneByOne(decisions, toState);
        lastPosition = lastOf(decisions, applied, lastPosition);
        return applied;
    }

    /** The position of the last decision that was applied, or else {@code before}. */
    private static long lastOf(List<Decision> decisions, Applied applied, long before) {
        int count = Math.min(decisions.size(), applied.results().size());
        return count == 0 ? before : decisions.get(count - 1).position();
    }

    private static boolean hasSeal(List<Decision> decisions) {
        for (Decision decision : decisions) {
            if (Seal.isSeal(decision.command())) {
                return true;
            }
        }
        return false;
    }

    private Applied applyOneByOne(List<Decision> decisions, Function<List<Decision>, Applied> toState) {
        List<Bytes> results = new ArrayList<>(decisions.size());
        for (Decision decision : decisions) {
            if (Seal.isSeal(decision.command())) {
                advanceTo(decision.position() - 1);
                results.add(applySeal(Seal.decode(decision.command()), decision.position()));
                advanceTo(decision.position());
            } else if (isOpen()) {
                Applied one = applyToState(List.of(decision), toState);
                if (one.release() != null) {
                    return new Applied(results, one.release());
                }
                results.addAll(one.results());
            } else {
                results.add(Seal.VOID);
            }
        }
        return new Applied(results, null);
    }

    /**
     * Makes the state skip to {@code position}, if the generation is open. Called before and after each {@link Seal},
     * so that the state's position there does not depend on how the decisions were batched.
     */
    private void advanceTo(long position) {
        if (isOpen() && state.lastApplied() < position) {
            state.skipTo(position);
        }
    }

    private Applied applyToState(List<Decision> decisions, Function<List<Decision>, Applied> toState) {
        long first = decisions.get(0).position();
        check(isOpen(), "position %d reaches the state after generation %d was closed", first, generation.number());
        check(
                containsHistory(lastCommand, generation),
                "position %d is applied to a state at %d, which lacks commands up to %d",
                first,
                lastCommand,
                generation.lastCommand());
        Applied applied = toState.apply(generation.epochs() == 0 ? decisions : withEpochs(decisions));
        lastCommand = lastOf(decisions, applied, lastCommand);
        return applied;
    }

    private List<Decision> withEpochs(List<Decision> decisions) {
        List<Decision> translated = new ArrayList<>(decisions.size());
        for (Decision decision : decisions) {
            translated.add(
                    new Decision(decision.position(), generation.epochs() + decision.epoch(), decision.command()));
        }
        return translated;
    }

    /** Applies a seal and returns its result. A duplicate or outdated seal has no effect. */
    private Bytes applySeal(Seal seal, long position) {
        Closing closed = closing;
        if (next != null) {
            return Seal.VOID;
        }
        if (seal instanceof Seal.Resume resume) {
            return applySeal(resume.open(), Math.max(position, resume.start()));
        }
        if (seal instanceof Seal.Close order && closed == null) {
            Closing now = new Closing(position, order);
            closing = now;
            listener.closed(now);
            return Seal.CLOSED;
        }
        if (seal instanceof Seal.Open open && closed != null && open.closedAt() == closed.position()) {
            long contained = state.lastApplied();
            check(
                    contained < closed.position(),
                    "the state is at position %d, so a restart would miss the seal at %d",
                    contained,
                    closed.position());
            check(
                    contained >= lastCommand,
                    "the state is handed over at position %d, but had reached %d",
                    contained,
                    lastCommand);
            Generation following = following(closed, open, position);
            next = following;
            listener.opened(closed, following);
        } else if (seal instanceof Seal.Reopen reopen && closed != null && reopen.closedAt() == closed.position()) {
            closing = null;
            listener.reopened(closed, reopen.reason());
        }
        return Seal.VOID;
    }

    private Generation following(Closing closed, Seal.Open open, long position) {
        // Initial data count as a command at position 1, which an empty state lacks.
        long first = initialData().isPresent() ? Math.min(1, state.lastApplied()) : 0;
        return new Generation(
                generation.number() + 1,
                closed.order().engine(),
                closed.order().settings(),
                Membership.initial(open.members()),
                position,
                Math.max(first, lastCommand),
                open.versions(),
                open.epochs(),
                generation.origin());
    }

    @Override
    public void skipTo(long position) {
        lastPosition = Math.max(lastPosition, position);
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
        check(
                position > generation.start(),
                "the placeholder snapshot at position %d of generation %d would replace the state",
                position,
                generation.number());
        restore(state, generation, position, in);
        long restored = state.lastApplied();
        check(
                restored == position,
                "the state machine has restored a snapshot at position %d, but reports position %d",
                position,
                restored);
        closing = firstClosing();
        lastPosition = position;
        lastCommand = position;
    }

    /** Gives a state the content of a generation's snapshot. */
    static void restore(StateMachine state, Generation generation, long position, InputStream in) throws IOException {
        if (generation.isRestored()) {
            StateWithCommands.load(in, state);
        } else {
            state.restore(position, in);
        }
    }

    /** Does nothing: the node owns the real state machine, and closes it. */
    @Override
    public void close() {}

    /**
     * The snapshot that the engine gets while the generation is closed: a placeholder at position 0. It is older than
     * any stored snapshot, so the engine discards it.
     */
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
