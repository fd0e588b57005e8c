package io.quorate.runtime.generation;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.runtime.generation.GenerationMachine.Closing;
import io.quorate.runtime.platform.Lanes;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine that takes this node from one generation to the next: steps 3 to 7 of GENERATIONS.md, with one
 * {@link ChangePhase} for each. Every step can be repeated after a crash or on a full disk, and a partly completed step
 * has no effect.
 *
 * <p>Used on the loop lane of the {@link SwitchableEngine}, which it may block on disk I/O. Only {@link #start} and
 * {@link #close} run on other threads.
 */
final class Succession implements GenerationMachine.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(Succession.class);

    /** The delay before a step that failed on the disk is retried. */
    private static final long RETRY_NANOS = 1_000_000_000L;

    /** Callbacks to the {@link SwitchableEngine}. */
    interface Host {
        /** Called before an engine is started. */
        void onStarting(RunningGeneration running);

        /** Called when an engine has started, and must receive all requests from now on. */
        void onServing(RunningGeneration running);

        /** Called when a {@link Seal.Reopen} has cancelled a change. */
        void onCancelled(Closing closing, String reason);

        /** Calls {@link Succession#poll} at once, and schedules the next call. */
        void pollNow();

        /** Publishes an event for the operator. */
        void publish(String detail);

        /** Stops the replica permanently. */
        void fail(ConsensusError why);
    }

    private final GenerationFactory factory;
    private final StateMachine state;
    private final Lanes clock;
    private final Executor loop;
    private final Host host;
    private final RunningEngines engines;
    private final Retirement retirement;

    private ChangePhase phase = ChangePhase.NEW;

    /** During an engine switch, the generation to start; at other times, the active generation. */
    private Generation target;

    /** The list of this node's generations, as it is durably stored. */
    private GenerationChain chain;

    /** Proposes {@link Seal} commands to the active engine; null in {@link ChangePhase#NEW}. */
    private @Nullable SealProposer seals;

    private long retryNanos;

    /** @param loop runs a task on the loop lane of {@code lanes}, and then checks the invariants */
    Succession(GenerationFactory factory, Lanes lanes, Executor loop, Host host) {
        this.factory = factory;
        this.state = factory.context().stateMachine();
        this.clock = lanes;
        this.loop = loop;
        this.host = host;
        this.engines = new RunningEngines(factory.stores(), lanes);
        this.retirement = new Retirement(factory, loop);
        this.target = Generation.first(factory.first(), factory.context().initialMembers());
        this.chain = GenerationChain.from(target);
        this.retryNanos = lanes.nanoTime();
    }

    /** After a restart, reads the stored list of generations, and starts the engine to resume with. */
    void start() {
        chain = GenerationChain.read(factory.stores()).orElse(chain);
        // If a crash has rolled the state back, start an earlier generation's engine, whose log has
        // the missing commands.
        target = newestWithState();
        startEngine();
        if (isRetiring() && !hasSnapshot(target)) {
            Generation ended = chain.earlier().get(chain.earlier().size() - 1);
            engines.startPrevious(factory.createEngine(ended, GenerationMachine.ended(state, ended, target, this)));
        }
        // Free the storage of the generations that were dropped from the chain, in case a crash
        // interrupted that.
        for (int number = 0; number < chain.oldest().number(); number++) {
            engines.release(number, chain);
        }
    }

    /** The newest stored generation for which {@link #hasStateFor} is true; the oldest generation if there is none. */
    private Generation newestWithState() {
        List<Generation> all = chain.all();
        int newest = all.size() - 1;
        while (newest > 0 && !hasStateFor(all.get(newest))) {
            newest--;
        }
        return all.get(newest);
    }

    /**
     * Whether the state contains all commands before {@code generation}, or can be restored from a snapshot that does.
     */
    private boolean hasStateFor(Generation generation) {
        return hasSnapshot(generation) || GenerationMachine.containsHistory(state.lastApplied(), generation);
    }

    private boolean hasSnapshot(Generation generation) {
        return factory.stores().snapshotOf(generation).isPresent();
    }

    RunningGeneration active() {
        return engines.active();
    }

    GenerationChain chain() {
        return chain;
    }

    /**
     * The progress of the engine change, as far as this class knows it. {@link ChangeStep#NONE} means that this node is
     * ready for another change.
     */
    ChangeStep step() {
        if (phase.isSwitching() || !active().machine().isOpen()) {
            return ChangeStep.SEALED;
        }
        return chain.earlier().isEmpty() ? ChangeStep.NONE : ChangeStep.COMPLETING;
    }

    /** Records that a peer has started a generation. */
    void onPeerStarted(NodeId peer, int generation) {
        retirement.onPeerStarted(peer, generation);
    }

    // ---- the phase ----

    private void moveTo(ChangePhase next) {
        check(phase.canMoveTo(next), "%s moves from phase %s to %s", target, phase, next);
        phase = next;
        if (next == ChangePhase.SEALED) {
            seals().onSealed(clock.nanoTime());
        }
    }

    /**
     * Derives the phase from the active engine's state machine, which may meanwhile have applied a {@link Seal.Close}
     * or {@link Seal.Reopen} on the apply thread.
     */
    private void updatePhase() {
        if (phase.isSwitching()) {
            return;
        }
        ChangePhase next = phaseOfActiveEngine();
        if (next != phase) {
            moveTo(next);
        }
    }

    private ChangePhase phaseOfActiveEngine() {
        if (!active().machine().isOpen()) {
            return ChangePhase.SEALED;
        }
        if (chain.earlier().isEmpty()) {
            return ChangePhase.SERVING;
        }
        return isRetiring() ? ChangePhase.RETIRING : ChangePhase.REPLAYING;
    }

    /**
     * Whether the newest generation is active while earlier ones are still stored. Testing for
     * {@link ChangePhase#RETIRING} would not suffice: a lagging node may apply the next {@link Seal.Close} during this
     * time, which changes the phase.
     */
    private boolean isRetiring() {
        return !chain.earlier().isEmpty()
                && active().generation().number() == chain.current().number();
    }

    private SealProposer seals() {
        return Objects.requireNonNull(seals);
    }

    /** Checks the rules that hold between any two tasks of the loop lane. Uses no I/O. */
    void checkInvariants() {
        if (phase == ChangePhase.NEW) {
            return;
        }
        chain.checkInvariants();
        Generation serving = active().generation();
        if (phase == ChangePhase.STARTING_ENGINE) {
            check(chain.has(target.number()), "%s is about to start, but is not in %s", target, chain);
        } else if (phase.isSwitching()) {
            check(active().machine().isOver(), "%s is prepared before %s has ended", target, serving);
            check(!chain.has(target.number()), "%s is in %s before phase %s is done", target, chain, phase);
        } else {
            check(target.equals(serving), "%s is never started, and %s serves in phase %s", target, serving, phase);
            engines.checkInvariants(chain);
        }
    }

    // ---- seals, reported on the apply thread of an engine ----

    @Override
    public void closed(Closing closing) {
        loop.execute(() -> {
            host.publish("closed, to be followed by engine " + closing.order().engine());
            host.pollNow();
        });
    }

    @Override
    public void reopened(Closing closing, String reason) {
        loop.execute(() -> host.onCancelled(closing, reason));
    }

    @Override
    public void opened(Closing closing, Generation next) {
        loop.execute(() -> onOpened(next));
    }

    private void onOpened(Generation next) {
        if (phase.isSwitching() || next.number() != active().generation().number() + 1) {
            // This node has meanwhile entered a later generation from a peer's snapshot.
            return;
        }
        // Propose a no-op, so that followers learn that Seal.Open is decided without waiting for
        // the next heartbeat.
        seals().proposeBlank();
        updatePhase();
        boolean isRecorded = chain.has(next.number());
        target = isRecorded ? chain.storedVersionOf(next) : next;
        moveTo(isRecorded ? ChangePhase.STARTING_ENGINE : ChangePhase.CREATING_STORAGE);
        host.pollNow();
    }

    // ---- the steps ----

    /** Performs the steps of an engine change that are due. */
    void poll() {
        updatePhase();
        long now = clock.nanoTime();
        if (now - retryNanos < 0) {
            return;
        }
        if (phase.isSwitching()) {
            attempt("start " + target, this::switchEngines);
            return;
        }
        if (phase == ChangePhase.SEALED) {
            seals().proposeEndingIfDue(now);
        }
        if (isRetiring() && retirement.poll(active(), seals(), now)) {
            attempt("drop " + chain.earlier(), this::dropEarlierGenerations);
        }
    }

    /**
     * Creates the new generation's storage, records the generation, and starts its engine (steps 4 to 6 of
     * GENERATIONS.md), skipping the steps that are already complete.
     */
    private void switchEngines() throws IOException {
        boolean campaigns = phase != ChangePhase.STARTING_ENGINE
                && active().engine().status().leading();
        if (phase == ChangePhase.CREATING_STORAGE) {
            createStorage(target);
            moveTo(ChangePhase.RECORDING);
        }
        if (phase == ChangePhase.RECORDING) {
            store(chain.followedBy(target));
            moveTo(ChangePhase.STARTING_ENGINE);
        }
        check(
                hasStateFor(target),
                "%s starts without a snapshot on a state that lacks commands up to position %d",
                target,
                target.lastCommand());
        engines.closePrevious(chain);
        startEngine();
        if (campaigns) {
            active().engine().campaign();
        }
        if (chain.earlier().isEmpty()) {
            engines.closePrevious(chain);
        }
    }

    private void createStorage(Generation generation) throws IOException {
        if (chain.current().number() == 0) {
            // The storage's manifest names its engine. Replacing that name with StoredGroup.CHANGED
            // stops older builds from opening the storage, but loses the first engine's name. So
            // first store the chain, which keeps that name.
            store(chain);
            factory.stores().shared().rename(StoredGroup.CHANGED);
        }
        factory.createStorage(generation);
    }

    private void startEngine() {
        RunningGeneration running =
                factory.createEngine(target, new GenerationMachine(state, target, this, state.lastApplied()));
        host.onStarting(running);
        engines.startActive(running);
        seals = new SealProposer(running, loop, host::pollNow);
        retirement.onEngineStarted(clock.nanoTime());
        moveTo(phaseOfActiveEngine());
        host.onServing(running);
    }

    /** Removes all earlier generations from the chain, and frees their storage (step 7 of GENERATIONS.md). */
    private void dropEarlierGenerations() {
        List<Generation> dropped = chain.earlier();
        store(GenerationChain.from(chain.current()));
        engines.closePrevious(chain);
        dropped.forEach(generation -> engines.release(generation.number(), chain));
        updatePhase();
    }

    /** Whether this node is behind {@code later}, and is not already switching engines. */
    boolean canJoin(Generation later) {
        return !phase.isSwitching()
                && later.number() > active().generation().number()
                && later.number() >= chain.current().number();
    }

    /** Skips ahead to a later generation, whose snapshot from a peer is already stored. */
    void join(Generation later) {
        check(canJoin(later), "%s is joined in phase %s of %s", later, phase, target);
        attempt("join " + later, () -> {
            if (chain.current().number() != later.number()) {
                createStorage(later);
            }
            store(GenerationChain.from(later));
            host.publish("joins " + later);
            // Two engines must not use the state at once.
            active().closeAsReplaced();
            target = later;
            moveTo(ChangePhase.STARTING_ENGINE);
        });
        host.pollNow();
    }

    /** Durably replaces the stored chain. After a crash, the node resumes with the generations in that chain. */
    private void store(GenerationChain next) {
        Generation current = next.current();
        check(
                current.number() >= chain.current().number(),
                "the stored generation goes back from %s to %s",
                chain.current(),
                current);
        check(
                current.number() == 0
                        || factory.stores().snapshots(current).current().isPresent(),
                "%s is recorded before its storage is complete",
                current);
        check(
                next.has(chain.oldest().number()) || hasSnapshot(next.oldest()),
                "%s is dropped before %s has a snapshot",
                chain.oldest(),
                next.oldest());
        next.writeTo(factory.stores());
        chain = next;
    }

    private interface Step {
        void run() throws IOException;
    }

    /** Runs a step. It is retried later after an I/O error or on a full disk; any other failure stops the replica. */
    private void attempt(String what, Step step) {
        try {
            step.run();
        } catch (IOException e) {
            retryLater(what, e);
        } catch (ConsensusException e) {
            if (e.error() instanceof ConsensusError.DiskFull) {
                retryLater(what, e);
            } else {
                host.fail(e.error());
            }
        } catch (RuntimeException | LinkageError e) {
            host.fail(new ConsensusError.InvariantBroken("cannot " + what + ": " + e));
        }
    }

    private void retryLater(String what, Exception why) {
        LOG.warn("node {} cannot {} yet: {}", factory.context().self(), what, why.getMessage());
        retryNanos = clock.nanoTime() + RETRY_NANOS;
    }

    /** Closes all engines. May be called on any thread; once the lanes are closed, no other engine starts. */
    void close() {
        engines.close();
    }
}
