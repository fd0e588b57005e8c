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
        void starts(Stage stage);

        /** This engine serves the group from now on. */
        void serves(Stage stage);

        /** A change was called off. */
        void reopened(Closing closing, String reason);

        /** Something is to be done: {@link #act} is to be called now, and again soon. */
        void look();

        /** For people. */
        void tell(String what);

        /** The node cannot go on. */
        void failed(ConsensusError why);
    }

    private final Site site;
    private final StateMachine state;
    private final Lanes lanes;
    private final Host host;

    /** All engines that were started and not closed. */
    private final Set<Stage> running = ConcurrentHashMap.newKeySet();

    /** The newest generation that each peer has reported. */
    private final Map<NodeId, Integer> reached = new HashMap<>();

    private Chain chain;

    private @Nullable Stage active;
    private @Nullable Stage former;

    /** The generation that is to begin here. */
    private @Nullable Generation awaited;

    private boolean isProposing;
    private boolean isSnapshotting;
    private long servedNanos;
    private long closedNanos;
    private long retryNanos;
    private long snapshotNanos;

    Succession(Site site, Lanes lanes, Host host) {
        this.site = site;
        this.state = site.context().stateMachine();
        this.lanes = lanes;
        this.host = host;
        this.retryNanos = lanes.nanoTime();
        this.chain = Chain.from(Generation.first(site.first(), site.context().initialMembers()));
    }

    // ---- the start ----

    /** Goes on where the last life of the node has ended. */
    void start() {
        Chain noted = Chain.read(site.places()).orElse(chain);
        chain = noted;
        Generation present = noted.present();
        // If the state was set back, an engine before knows what it lacks.
        Generation newest = newestWithState(noted);
        serve(newest);
        if (newest.equals(present) && !noted.formers().isEmpty() && !hasSnapshot(present)) {
            helpOthers(noted.formers().get(noted.formers().size() - 1), present);
        }
        if (present.number() > 0) {
            lanes.background(() -> releaseAllBut(noted));
        }
    }

    /** The newest generation whose beginning the state contains, or can be given by a snapshot. */
    private Generation newestWithState(Chain noted) {
        List<Generation> all = noted.all();
        int newest = all.size() - 1;
        while (newest > 0 && !hasSnapshot(all.get(newest)) && !isWhole(all.get(newest))) {
            newest--;
        }
        return all.get(newest);
    }

    private boolean isWhole(Generation generation) {
        return GenerationMachine.isWhole(state.lastApplied(), generation);
    }

    private boolean hasSnapshot(Generation generation) {
        return site.places().snapshotOf(generation).isPresent();
    }

    private void helpOthers(Generation before, Generation present) {
        Stage helping = site.stage(before, GenerationMachine.ended(state, before, present, this));
        run(helping);
        former = helping;
    }

    private void serve(Generation generation) {
        GenerationMachine machine =
                new GenerationMachine(state, generation, this, state.lastApplied());
        Stage stage = site.stage(generation, machine);
        host.starts(stage);
        run(stage);
        former = active;
        active = stage;
        isProposing = false;
        isSnapshotting = false;
        servedNanos = lanes.nanoTime();
        snapshotNanos = servedNanos - SNAPSHOT_NANOS;
        host.serves(stage);
    }

    private void run(Stage stage) {
        running.add(stage);
        try {
            stage.engine().start();
        } catch (RuntimeException e) {
            running.remove(stage);
            stage.engine().close();
            throw e;
        }
    }

    Stage active() {
        return Objects.requireNonNull(active);
    }

    Chain chain() {
        return chain;
    }

    /** Whether the present generation is complete here, and nothing is left of the one before. */
    boolean isSettled() {
        return chain.formers().isEmpty() && awaited == null && active().machine().isOpen();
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
        Stage stage = active();
        Closing closing = stage.machine().closing();
        if (closing == null || stage.machine().isOver() || isProposing) {
            return;
        }
        EngineStatus status = stage.status();
        boolean isDue = lanes.nanoTime() - closedNanos > PATIENCE_NANOS;
        // The members in it are those in force when as much was decided.
        boolean isRecent = Math.min(status.decided(), status.applied()) >= closing.position();
        if (!isRecent && status.leading()) {
            // An engine without work may be slow to renew its status.
            propose(stage, new Seal.Blank());
        }
        if (!isRecent || !(status.leading() || isDue)) {
            return;
        }
        closedNanos = lanes.nanoTime();
        propose(stage, ending(closing, status));
    }

    private void propose(Stage stage, Seal seal) {
        isProposing = true;
        stage.engine()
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
                        site.lay(next);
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
                    if (chain.formers().isEmpty()) {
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
        throw Invariant.violation(begun + " has begun in another way before: " + chain);
    }

    /**
     * Gives up the generations before as soon as the present engine has a snapshot: from then on no
     * crash sets the state back to where that generation is needed, and nodes that have missed its
     * end can begin with the snapshot.
     */
    private void settle() {
        List<Generation> formers = chain.formers();
        Generation present = chain.present();
        if (formers.isEmpty() || active().generation().number() != present.number()) {
            return;
        }
        if (!hasSnapshot(present)) {
            takeSnapshot(active());
        } else if (haveAllBegun(present) || lanes.nanoTime() - servedNanos > GRACE_NANOS) {
            tryTo(
                    "give up " + formers,
                    () -> {
                        note(Chain.from(present));
                        retire(former);
                        former = null;
                        lanes.background(() -> formers.forEach(one -> release(one.number())));
                    });
        }
    }

    private boolean haveAllBegun(Generation present) {
        return present.members().members().stream()
                .map(Member::id)
                .filter(node -> !node.equals(site.context().self()))
                .allMatch(node -> reached.getOrDefault(node, 0) >= present.number());
    }

    private void takeSnapshot(Stage stage) {
        if (isSnapshotting || lanes.nanoTime() - snapshotNanos < SNAPSHOT_NANOS) {
            return;
        }
        EngineStatus status = stage.engine().status();
        if (status.applied() > stage.generation().start()) {
            isSnapshotting = true;
            snapshotNanos = lanes.nanoTime();
            stage.engine()
                    .snapshot()
                    .whenComplete((done, why) -> lanes.loop(() -> isSnapshotting = false));
        } else if (status.leading() && !isProposing) {
            propose(stage, new Seal.Blank());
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
                    if (chain.present().number() != later.number()) {
                        claimStorage();
                        site.lay(later);
                    }
                    note(Chain.from(later));
                    host.tell("joins " + later);
                    // Two engines must not use the state at once.
                    active().engine().close();
                    awaited = later;
                });
        host.look();
    }

    /** Keeps older builds out. The name of the first engine moves into the note before. */
    private void claimStorage() {
        if (chain.present().number() == 0) {
            note(chain);
            site.places().storage().rename(StoredGroup.CHANGED);
        }
    }

    private void note(Chain next) {
        next.writeTo(site.places());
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
        LOG.warn("node {} cannot {} yet: {}", site.context().self(), what, why.getMessage());
        retryNanos = lanes.nanoTime() + PATIENCE_NANOS;
    }

    // ---- the end of engines ----

    /** Closes an engine that nobody needs any more, and gives up what it has stored. */
    private void retire(@Nullable Stage stage) {
        if (stage != null) {
            int number = stage.generation().number();
            boolean isNeeded = chain.has(number);
            lanes.background(
                    () -> {
                        stage.engine().close();
                        running.remove(stage);
                        if (!isNeeded) {
                            release(number);
                        }
                    });
        }
    }

    /** A crash may have come between two steps. */
    private void releaseAllBut(Chain needed) {
        for (int number = 0; number < needed.present().number(); number++) {
            if (!needed.has(number)) {
                release(number);
            }
        }
    }

    private void release(int generation) {
        try {
            site.places().release(generation);
        } catch (IOException | ConsensusException e) {
            LOG.warn("what generation {} has stored stays: {}", generation, e.getMessage());
        }
    }

    /** Closes all engines that run here. Any thread; after the lanes ended, none follows. */
    void close() {
        running.forEach(stage -> stage.engine().close());
    }
}
