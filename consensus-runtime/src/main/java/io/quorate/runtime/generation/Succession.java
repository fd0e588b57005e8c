package io.quorate.runtime.generation;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.StateMachine;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.generation.GenerationMachine.Closing;
import io.quorate.runtime.host.Lanes;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one generation follow the other on this node. Each step can be repeated after a crash, and
 * what is half done does not count.
 *
 * <p>Used on its own loop lane, which may block, but for {@link #start}.
 */
final class Succession implements GenerationMachine.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(Succession.class);

    /** How long a generation that is closed waits for its leader to open the next one. */
    private static final long PATIENCE_NANOS = 1_000_000_000L;

    private static final long SNAPSHOT_NANOS = 500_000_000L;

    /**
     * How long the old engine waits at least for members that have not begun the new generation.
     */
    private static final long GRACE_NANOS = 1_000_000_000L;

    /** What the succession needs of the engine around it. All are told on the lane. */
    interface Host {
        /** This engine is about to be started. */
        void starts(RunningGeneration running);

        /** This engine serves the group from now on. */
        void serves(RunningGeneration running);

        /** A change was called off. */
        void reopened(Closing closing, String reason);

        /** Something is to be done: {@link #act} is to be called now, and again soon. */
        void look();

        /** For people. */
        void tell(String what);

        /** The node cannot go on. */
        void failed(ConsensusError why);
    }

    private final GenerationFactory factory;
    private final StateMachine state;
    private final Lanes lanes;
    private final Host host;

    /** All engines that were started and not closed. */
    private final Set<RunningGeneration> started = ConcurrentHashMap.newKeySet();

    /** The newest generation that each peer has reported. */
    private final Map<NodeId, Integer> reached = new HashMap<>();

    private GenerationChain chain;

    private @Nullable RunningGeneration active;
    private @Nullable RunningGeneration former;

    /** The generation that is to begin here. */
    private @Nullable Generation awaited;

    private boolean isProposing;
    private boolean isSnapshotting;
    private long servedNanos;
    private long closedNanos;
    private long retryNanos;
    private long snapshotNanos;

    Succession(GenerationFactory factory, Lanes lanes, Host host) {
        this.factory = factory;
        this.state = factory.context().stateMachine();
        this.lanes = lanes;
        this.host = host;
        this.retryNanos = lanes.nanoTime();
        this.chain =
                GenerationChain.from(
                        Generation.first(factory.first(), factory.context().initialMembers()));
    }

    // ---- the start ----

    /** Goes on where the last life of the node has ended. */
    void start() {
        GenerationChain noted = GenerationChain.read(factory.stores()).orElse(chain);
        chain = noted;
        Generation current = noted.current();
        // If the state was set back, an engine before knows what it lacks.
        Generation newest = newestWithState(noted);
        serve(newest);
        if (newest.equals(current) && !noted.earlier().isEmpty() && !hasSnapshot(current)) {
            helpOthers(noted.earlier().get(noted.earlier().size() - 1), current);
        }
        if (current.number() > 0) {
            lanes.background(() -> releaseAllBut(noted));
        }
    }

    /** The newest generation whose beginning the state contains, or can be given by a snapshot. */
    private Generation newestWithState(GenerationChain noted) {
        List<Generation> all = noted.all();
        int newest = all.size() - 1;
        while (newest > 0 && !hasSnapshot(all.get(newest)) && !containsHistory(all.get(newest))) {
            newest--;
        }
        return all.get(newest);
    }

    private boolean containsHistory(Generation generation) {
        return GenerationMachine.containsHistory(state.lastApplied(), generation);
    }

    private boolean hasSnapshot(Generation generation) {
        return factory.stores().snapshotOf(generation).isPresent();
    }

    private void helpOthers(Generation before, Generation current) {
        RunningGeneration helping =
                factory.createEngine(before, GenerationMachine.ended(state, before, current, this));
        run(helping);
        former = helping;
    }

    private void serve(Generation generation) {
        GenerationMachine machine =
                new GenerationMachine(state, generation, this, state.lastApplied());
        RunningGeneration running = factory.createEngine(generation, machine);
        host.starts(running);
        run(running);
        former = active;
        active = running;
        isProposing = false;
        isSnapshotting = false;
        servedNanos = lanes.nanoTime();
        snapshotNanos = servedNanos - SNAPSHOT_NANOS;
        host.serves(running);
    }

    private void run(RunningGeneration running) {
        started.add(running);
        try {
            running.engine().start();
        } catch (RuntimeException e) {
            started.remove(running);
            running.engine().close();
            throw e;
        }
    }

    RunningGeneration active() {
        return Objects.requireNonNull(active);
    }

    GenerationChain chain() {
        return chain;
    }

    /** Whether the present generation is complete here, and nothing is left of the one before. */
    boolean isSettled() {
        return chain.earlier().isEmpty() && awaited == null && active().machine().isOpen();
    }

    /** A peer takes part in this generation. */
    void reached(NodeId peer, int generation) {
        reached.merge(peer, generation, Math::max);
    }

    /** Whether the next generation is about to begin. */
    boolean isBeginning() {
        return awaited != null;
    }

    // ---- what the state machine sees, on the apply lane of an engine ----

    @Override
    public void closed(Closing closing) {
        lanes.loop(
                () -> {
                    closedNanos = lanes.nanoTime();
                    host.tell("closed, to be followed by engine " + closing.order().engine());
                    host.look();
                });
    }

    @Override
    public void reopened(Closing closing, String reason) {
        lanes.loop(() -> host.reopened(closing, reason));
    }

    @Override
    public void opened(Closing closing, Generation next) {
        lanes.loop(
                () -> {
                    boolean isNext = next.number() == active().generation().number() + 1;
                    if (isNext && awaited == null) {
                        spreadEnd();
                        awaited = next;
                        host.look();
                    }
                });
    }

    /**
     * Followers learn of a decision with the next proposal, or else only with the next heartbeat.
     */
    private void spreadEnd() {
        if (active().engine().status().leading()) {
            propose(active(), new Seal.Blank());
        }
    }

    // ---- the steps, each of which may be tried again ----

    /** Does what is due. */
    void act() {
        if (lanes.nanoTime() - retryNanos < 0) {
            return;
        }
        if (awaited != null) {
            begin(awaited);
        } else {
            end();
            settle();
        }
    }

    /** Proposes the end of a generation that is closed. */
    private void end() {
        RunningGeneration running = active();
        Closing closing = running.machine().closing();
        if (closing == null || running.machine().isOver() || isProposing) {
            return;
        }
        EngineStatus status = running.status();
        boolean isDue = lanes.nanoTime() - closedNanos > PATIENCE_NANOS;
        // The members in it are those in force when as much was decided.
        boolean isRecent = Math.min(status.decided(), status.applied()) >= closing.position();
        if (!isRecent && status.leading()) {
            // An engine without work may be slow to renew its status.
            propose(running, new Seal.Blank());
        }
        if (!isRecent || !(status.leading() || isDue)) {
            return;
        }
        closedNanos = lanes.nanoTime();
        propose(running, ending(closing, status));
    }

    private void propose(RunningGeneration running, Seal seal) {
        isProposing = true;
        running.engine()
                .propose(seal.encode())
                .whenComplete((result, failure) -> lanes.loop(() -> proposed(result)));
    }

    private void proposed(@Nullable ProposalResult result) {
        isProposing = false;
        if (result instanceof ProposalResult.Decided) {
            host.look();
        }
    }

    /** No command counts any more, so every change of members that was confirmed is in force. */
    private static Seal ending(Closing closing, EngineStatus status) {
        for (Member member : status.membership().members()) {
            if (!closing.order().asked().contains(member.id())) {
                return new Seal.Reopen(
                        closing.position(),
                        "node " + member.id() + " has become a member meanwhile");
            }
        }
        return new Seal.Open(
                closing.position(),
                status.membership().members(),
                status.membership().version() + 1,
                status.epoch());
    }

    private void begin(Generation next) {
        tryTo(
                "begin " + next,
                () -> {
                    boolean isFirst = !chain.has(next.number());
                    boolean leads = active().engine().status().leading();
                    if (isFirst) {
                        claimStorage();
                        factory.createStorage(next);
                        note(chain.followedBy(next));
                    }
                    Generation begun = noted(next);
                    retire(former);
                    former = null;
                    serve(begun);
                    awaited = null;
                    if (isFirst && leads) {
                        active().engine().campaign();
                    }
                    if (chain.earlier().isEmpty()) {
                        retire(former);
                        former = null;
                    }
                });
    }

    /** The generation as this node has noted it. */
    private Generation noted(Generation begun) {
        for (Generation noted : chain.all()) {
            if (noted.isSameAs(begun)) {
                return noted;
            }
        }
        throw Invariant.violation(begun + " was initialized differently before: " + chain);
    }

    /**
     * Gives up the generations before as soon as the present engine has a snapshot: from then on no
     * crash sets the state back to where that generation is needed, and nodes that have missed its
     * end can begin with the snapshot.
     */
    private void settle() {
        List<Generation> earlier = chain.earlier();
        Generation current = chain.current();
        if (earlier.isEmpty() || active().generation().number() != current.number()) {
            return;
        }
        if (!hasSnapshot(current)) {
            takeSnapshot(active());
        } else if (haveAllBegun(current) || lanes.nanoTime() - servedNanos > GRACE_NANOS) {
            tryTo(
                    "give up " + earlier,
                    () -> {
                        note(GenerationChain.from(current));
                        retire(former);
                        former = null;
                        lanes.background(() -> earlier.forEach(one -> release(one.number())));
                    });
        }
    }

    private boolean haveAllBegun(Generation current) {
        return current.members().members().stream()
                .map(Member::id)
                .filter(node -> !node.equals(factory.context().self()))
                .allMatch(node -> reached.getOrDefault(node, 0) >= current.number());
    }

    private void takeSnapshot(RunningGeneration running) {
        if (isSnapshotting || lanes.nanoTime() - snapshotNanos < SNAPSHOT_NANOS) {
            return;
        }
        EngineStatus status = running.engine().status();
        if (status.applied() > running.generation().start()) {
            isSnapshotting = true;
            snapshotNanos = lanes.nanoTime();
            running.engine()
                    .snapshot()
                    .whenComplete((done, why) -> lanes.loop(() -> isSnapshotting = false));
        } else if (status.leading() && !isProposing) {
            propose(running, new Seal.Blank());
        }
    }

    /**
     * Begins a later generation with a snapshot that another node has sent, and that is stored
     * already.
     */
    void join(Generation later) {
        tryTo(
                "join " + later,
                () -> {
                    if (chain.current().number() != later.number()) {
                        claimStorage();
                        factory.createStorage(later);
                    }
                    note(GenerationChain.from(later));
                    host.tell("joins " + later);
                    // Two engines must not use the state at once.
                    active().engine().close();
                    awaited = later;
                });
        host.look();
    }

    /** Keeps older builds out. The name of the first engine moves into the note before. */
    private void claimStorage() {
        if (chain.current().number() == 0) {
            note(chain);
            factory.stores().shared().rename(StoredGroup.CHANGED);
        }
    }

    private void note(GenerationChain next) {
        next.writeTo(factory.stores());
        chain = next;
    }

    /** A step that may fail for lack of room, and is then tried again. */
    private interface Step {
        void run() throws IOException;
    }

    private void tryTo(String what, Step step) {
        try {
            step.run();
        } catch (IOException e) {
            retryLater(what, e);
        } catch (ConsensusException e) {
            if (e.error() instanceof ConsensusError.DiskFull) {
                retryLater(what, e);
            } else {
                host.failed(e.error());
            }
        } catch (RuntimeException | LinkageError e) {
            host.failed(new ConsensusError.InvariantBroken("cannot " + what + ": " + e));
        }
    }

    private void retryLater(String what, Exception why) {
        LOG.warn("node {} cannot {} yet: {}", factory.context().self(), what, why.getMessage());
        retryNanos = lanes.nanoTime() + PATIENCE_NANOS;
    }

    // ---- the end of engines ----

    /** Closes an engine that nobody needs any more, and gives up what it has stored. */
    private void retire(@Nullable RunningGeneration running) {
        if (running != null) {
            int number = running.generation().number();
            boolean isNeeded = chain.has(number);
            lanes.background(
                    () -> {
                        running.engine().close();
                        started.remove(running);
                        if (!isNeeded) {
                            release(number);
                        }
                    });
        }
    }

    /** A crash may have come between two steps. */
    private void releaseAllBut(GenerationChain needed) {
        for (int number = 0; number < needed.current().number(); number++) {
            if (!needed.has(number)) {
                release(number);
            }
        }
    }

    private void release(int generation) {
        try {
            factory.stores().release(generation);
        } catch (IOException | ConsensusException e) {
            LOG.warn("what generation {} has stored stays: {}", generation, e.getMessage());
        }
    }

    /** Closes all engines that run here. Any thread; after the lanes ended, none follows. */
    void close() {
        started.forEach(running -> running.engine().close());
    }
}
