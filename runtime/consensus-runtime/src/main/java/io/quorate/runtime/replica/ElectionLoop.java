package io.quorate.runtime.replica;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.Election;
import io.quorate.api.EngineStatus;
import io.quorate.api.EngineStatus.Health;
import io.quorate.api.ProposalResult;
import io.quorate.api.internal.FutureFailure;
import io.quorate.support.TimedJoin;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The work of an {@link Election}: it follows the engine's status, and runs the callbacks, one step at a time on its
 * {@link ElectionThreads}.
 *
 * <p>A fencing token is the log position of a no-op command that was both proposed and decided while this replica was
 * the leader of the same epoch. The decision proves that a majority has confirmed the leader. Positions only grow, so
 * later tokens are greater, with any engine. A proposal completes only once it is applied here, so the state machine
 * then has all earlier commands.
 */
final class ElectionLoop {

    static final int STOP_SECONDS_MAX = 10;

    private static final Logger LOG = System.getLogger(Election.class.getName());
    private static final long RETRY_MILLIS = 100;
    private static final long PAUSE_AFTER_FAILURE_MILLIS = 1_000;
    private static final Duration HAND_OVER_MAX = Duration.ofSeconds(3);
    private static final int REFUSALS_PER_WARNING = 100;

    private static final int REFUSALS_BEFORE_WARNING = 10;

    private record Grant(long epoch, long token) {}

    private record Proposal(long epoch, CompletableFuture<ProposalResult> outcome) {}

    private final RunningReplica replica;
    private final ConsensusEngine engine;
    private final Supplier<CompletionStage<ProposalResult>> proposeBlank;
    private final LongConsumer onElected;
    private final Runnable onDeposed;
    private final ElectionThreads threads;
    private final String name;

    /**
     * 0 while no step is due, 1 while one is queued or runs, and 2 if another must follow it. It never returns to 0
     * after the last step.
     */
    private final AtomicInteger wakeUps = new AtomicInteger(1);

    private final AtomicReference<@Nullable CompletableFuture<Boolean>> resignation = new AtomicReference<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean isStopping;
    private volatile @Nullable Grant grant;
    private volatile boolean isPaused;
    private volatile @Nullable Thread worker;
    private @Nullable Proposal proposal;
    private int refusals;

    ElectionLoop(
            RunningReplica replica,
            Supplier<CompletionStage<ProposalResult>> proposeBlank,
            LongConsumer onElected,
            Runnable onDeposed) {
        this.replica = replica;
        this.engine = replica.engine();
        this.proposeBlank = proposeBlank;
        this.onElected = onElected;
        this.onDeposed = onDeposed;
        this.threads = replica.electionThreads();
        this.name = "the election on node " + engine.status().node();
    }

    void start() {
        engine.addListener(event -> wakeUp());
        threads.add(this);
        threads.execute(this::run);
    }

    CompletionStage<Void> ended() {
        return ended.minimalCompletionStage();
    }

    boolean hasEnded() {
        return ended.isDone();
    }

    OptionalLong token() {
        Grant held = grant;
        return held != null && !isStopping && resignation.get() == null && leadsIn(held.epoch)
                ? OptionalLong.of(held.token)
                : OptionalLong.empty();
    }

    CompletionStage<Boolean> resign() {
        CompletableFuture<Boolean> asked = new CompletableFuture<>();
        CompletableFuture<Boolean> earlier = resignation.compareAndExchange(null, asked);
        if (ended.isDone()) {
            asked.complete(false);
        }
        wakeUp();
        return (earlier == null ? asked : earlier).minimalCompletionStage();
    }

    /** Ends the election, and then runs {@code last}, even if a callback does not return in time. */
    void stop(Runnable last) {
        isStopping = true;
        wakeUp();
        if (Thread.currentThread().equals(worker)) {
            ended.thenRun(last);
            return;
        }
        if (TimedJoin.orElse(ended.thenApply(done -> true), Duration.ofSeconds(STOP_SECONDS_MAX), false)) {
            threads.awaitExitIfUnused();
        } else {
            LOG.log(Level.WARNING, name + " closes although a callback has not returned");
        }
        last.run();
    }

    /** Checks for a change that no event has announced. Does not block. */
    void poll() {
        Grant held = grant;
        if (!isActive() || (held == null ? engine.status().leading() : !leadsIn(held.epoch))) {
            wakeUp();
        }
    }

    private void wakeUp() {
        if (wakeUps.getAndUpdate(count -> Math.min(2, count + 1)) == 0) {
            threads.execute(this::run);
        }
    }

    private void run() {
        worker = Thread.currentThread();
        wakeUps.set(1);
        boolean goesOn = false;
        try {
            if (isActive()) {
                step();
                goesOn = true;
            }
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, name + " has ended", e);
        } finally {
            if (!goesOn) {
                end();
            }
            worker = null;
        }
        if (goesOn && wakeUps.decrementAndGet() > 0) {
            threads.execute(this::run);
        }
    }

    private void end() {
        try {
            depose();
            replica.failure().ifPresent(why -> LOG.log(Level.ERROR, name + " has ended: " + why.message()));
        } finally {
            replica.code().runCallback(() -> ended.complete(null));
            answerResignation(false);
            threads.remove(this);
        }
    }

    private boolean isActive() {
        return !isStopping && replica.failure().isEmpty() && engine.status().health() != Health.CLOSED;
    }

    private void step() {
        Grant held = grant;
        if (resignation.get() != null) {
            depose();
            answerResignation(handOver());
        } else if (held != null && !leadsIn(held.epoch)) {
            depose();
        }
        if (grant == null && !isPaused) {
            confirmLeadership().ifPresent(this::elect);
        }
    }

    private boolean leadsIn(long epoch) {
        EngineStatus status = engine.status();
        return status.leading() && status.epoch() == epoch;
    }

    /** Proposes the no-op if this replica leads, and returns the grant once it is decided. */
    private Optional<Grant> confirmLeadership() {
        long epoch = engine.status().epoch();
        if (!isWanted(epoch)) {
            proposal = null;
            return Optional.empty();
        }
        if (proposal == null || proposal.epoch != epoch) {
            proposal = new Proposal(epoch, proposeBlank.get().toCompletableFuture());
            proposal.outcome.whenComplete((result, failure) -> wakeUp());
        }
        ProposalResult result = proposal.outcome.getNow(null);
        if (result == null) {
            return Optional.empty();
        }
        proposal = null;
        if (result instanceof ProposalResult.Decided decided && isWanted(epoch)) {
            refusals = 0;
            return Optional.of(new Grant(epoch, decided.position()));
        }
        if (result instanceof ProposalResult.Refused refused
                && ++refusals % REFUSALS_PER_WARNING == REFUSALS_BEFORE_WARNING) {
            LOG.log(
                    Level.WARNING,
                    name + " leads, but gets no token: " + refused.error().message());
        }
        pause(RETRY_MILLIS);
        return Optional.empty();
    }

    /** Keeps this instance from being elected for a while. */
    private void pause(long millis) {
        isPaused = true;
        threads.after(millis, () -> {
            isPaused = false;
            wakeUp();
        });
    }

    private boolean isWanted(long epoch) {
        return !isStopping && resignation.get() == null && leadsIn(epoch);
    }

    private void elect(Grant won) {
        grant = won;
        if (!call("onElected", () -> onElected.accept(won.token))) {
            depose();
            handOver();
            pause(PAUSE_AFTER_FAILURE_MILLIS);
        }
    }

    private void depose() {
        if (grant != null) {
            grant = null;
            call("onDeposed", onDeposed);
        }
    }

    /** Runs a callback, and returns whether it succeeded. */
    private boolean call(String which, Runnable callback) {
        try {
            replica.code().runCallback(callback);
            return true;
        } catch (Throwable e) {
            // Catch every failure: if the election ended, the replica would lead while no instance
            // does the leader's work.
            LOG.log(Level.ERROR, which + " of " + name + " failed", FutureFailure.of(e));
            return false;
        }
    }

    /** Blocks until another replica leads, or the attempt has failed. */
    boolean handOver() {
        return TimedJoin.orElse(engine.handOver(), HAND_OVER_MAX, false);
    }

    private void answerResignation(boolean isHandedOver) {
        CompletableFuture<Boolean> asked = resignation.getAndSet(null);
        if (asked != null) {
            replica.code().runCallback(() -> asked.complete(isHandedOver));
        }
    }
}
