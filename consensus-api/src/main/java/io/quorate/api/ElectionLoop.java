package io.quorate.api;

import io.quorate.api.EngineStatus.Health;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The thread of an {@link Election}: it follows the engine's status, and runs the callbacks.
 *
 * <p>A fencing token is the log position of a no-op command that was both proposed and decided
 * while this replica was the leader of the same epoch. The decision proves that a majority has
 * confirmed the leader. Positions only grow, so later tokens are greater, with any engine.
 */
final class ElectionLoop {

    static final int STOP_SECONDS_MAX = 10;

    private static final Logger LOG = System.getLogger(Election.class.getName());
    private static final long POLL_MILLIS = 100;
    private static final long PAUSE_AFTER_FAILURE_MILLIS = 1_000;
    private static final long HAND_OVER_MILLIS_MAX = 3_000;
    private static final int REFUSALS_PER_WARNING = 100;

    private static final int REFUSALS_BEFORE_WARNING = 10;

    private record Grant(long epoch, long token) {}

    private final Replica replica;
    private final ConsensusEngine engine;
    private final Supplier<CompletionStage<ProposalResult>> proposeBlank;
    private final LongConsumer onElected;
    private final Runnable onDeposed;
    private final Thread thread;
    private final Semaphore wakeUps = new Semaphore(0);
    private final AtomicReference<@Nullable CompletableFuture<Boolean>> resignation =
            new AtomicReference<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean isStopping;
    private volatile @Nullable Grant grant;
    private int refusals;

    ElectionLoop(
            Replica replica,
            Supplier<CompletionStage<ProposalResult>> proposeBlank,
            LongConsumer onElected,
            Runnable onDeposed) {
        this.replica = replica;
        this.engine = replica.engine();
        this.proposeBlank = proposeBlank;
        this.onElected = onElected;
        this.onDeposed = onDeposed;
        this.thread = new Thread(this::run, "election-" + engine.status().node());
    }

    void start() {
        engine.addListener(event -> wakeUp());
        thread.setDaemon(false);
        thread.start();
    }

    CompletionStage<Void> ended() {
        return ended.minimalCompletionStage();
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

    /** Ends the thread, and then runs {@code last}, even if a callback does not return in time. */
    void stop(Runnable last) {
        isStopping = true;
        wakeUp();
        if (Thread.currentThread().equals(thread)) {
            ended.thenRun(last);
            return;
        }
        ended.copy().completeOnTimeout(null, STOP_SECONDS_MAX, TimeUnit.SECONDS).join();
        if (!ended.isDone()) {
            LOG.log(
                    Level.WARNING,
                    thread.getName() + " closes although a callback has not returned");
        }
        last.run();
    }

    private void wakeUp() {
        if (wakeUps.availablePermits() == 0) {
            wakeUps.release();
        }
    }

    private void run() {
        try {
            while (isActive()) {
                step();
                await();
            }
            depose();
            replica.failure()
                    .ifPresent(
                            why ->
                                    LOG.log(
                                            Level.ERROR,
                                            thread.getName() + " has ended: " + why.message()));
        } finally {
            ended.complete(null);
            answerResignation(false);
        }
    }

    private boolean isActive() {
        return !isStopping
                && replica.failure().isEmpty()
                && engine.status().health() != Health.CLOSED;
    }

    private void step() {
        Grant held = grant;
        if (resignation.get() != null) {
            depose();
            answerResignation(handOver());
        } else if (held != null && !leadsIn(held.epoch)) {
            depose();
        }
        if (grant == null) {
            confirmLeadership().ifPresent(this::elect);
        }
    }

    private boolean leadsIn(long epoch) {
        EngineStatus status = engine.status();
        return status.leading() && status.epoch() == epoch;
    }

    private Optional<Grant> confirmLeadership() {
        long epoch = engine.status().epoch();
        if (!isWanted(epoch)) {
            return Optional.empty();
        }
        CompletableFuture<ProposalResult> outcome = proposeBlank.get().toCompletableFuture();
        outcome.thenAccept(
                result -> {
                    // Wake the loop only on success. A refused proposal is retried at the next
                    // poll, so that the loop does not spin.
                    if (result instanceof ProposalResult.Decided) {
                        wakeUp();
                    }
                });
        while (!outcome.isDone() && isWanted(epoch)) {
            await();
        }
        if (outcome.getNow(null) instanceof ProposalResult.Decided decided && isWanted(epoch)) {
            refusals = 0;
            return Optional.of(new Grant(epoch, decided.position()));
        }
        if (outcome.getNow(null) instanceof ProposalResult.Refused refused
                && ++refusals % REFUSALS_PER_WARNING == REFUSALS_BEFORE_WARNING) {
            LOG.log(
                    Level.WARNING,
                    thread.getName() + " leads, but gets no token: " + refused.error().message());
        }
        return Optional.empty();
    }

    private boolean isWanted(long epoch) {
        return !isStopping && resignation.get() == null && leadsIn(epoch);
    }

    private void elect(Grant won) {
        grant = won;
        if (!call("onElected", () -> onElected.accept(won.token))) {
            depose();
            handOver();
            long start = System.nanoTime();
            while (isActive()
                    && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)
                            < PAUSE_AFTER_FAILURE_MILLIS) {
                await();
            }
        }
    }

    private void depose() {
        if (grant != null) {
            grant = null;
            call("onDeposed", onDeposed);
        }
    }

    /** Runs a callback, and returns whether it succeeded. */
    private boolean call(String name, Runnable callback) {
        try {
            callback.run();
            return true;
        } catch (Throwable e) {
            // Catch every failure: if this thread died, the replica would lead while no instance
            // does the leader's work.
            LOG.log(Level.ERROR, name + " of " + thread.getName() + " failed", e);
            return false;
        }
    }

    /** Blocks until another replica leads, or the attempt has failed. */
    boolean handOver() {
        return engine.handOver()
                .toCompletableFuture()
                .copy()
                .completeOnTimeout(false, HAND_OVER_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .join();
    }

    private void answerResignation(boolean isHandedOver) {
        CompletableFuture<Boolean> asked = resignation.getAndSet(null);
        if (asked != null) {
            asked.complete(isHandedOver);
        }
    }

    private void await() {
        try {
            if (wakeUps.tryAcquire(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                wakeUps.drainPermits();
            }
        } catch (InterruptedException e) {
            // Only a callback can have interrupted this thread, and that must not end the election.
            wakeUp();
        }
    }
}
