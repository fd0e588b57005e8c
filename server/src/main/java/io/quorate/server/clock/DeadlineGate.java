package io.quorate.server.clock;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.server.kv.WriteGate;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets a command set a deadline only if the group's time will not jump afterwards, since a jump would shorten that
 * deadline.
 *
 * <p>The time may lag, and so have a jump ahead of it, if the leader knows no other clock, or only one that disagrees
 * with its own. The leader then {@linkplain Clocks#hold holds} the time to its pace, and has {@link TimeCorrection}
 * record the lag for later leaders. Commands wait for that, in their order. Thread-safe.
 */
public final class DeadlineGate implements WriteGate, NodeService {

    private static final long PAUSE_MILLIS = 2;

    /**
     * How long a leader in doubt waits for the clocks of connected peers. They spare it a lag, which would delay all
     * existing deadlines.
     */
    private static final long READINGS_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record Waiter(CompletableFuture<Boolean> turn, long sinceNanos) {}

    /** When the leader of an epoch first missed the clock of a peer. */
    private record Doubt(long epoch, long sinceNanos) {}

    private final Duration timeout;
    private final ConsensusEngine engine;
    private final Clocks clocks;
    private final TimeCorrection correction;
    private final Scheduler scheduler;
    private final RecurringTask releases;
    private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();
    private @Nullable Doubt doubt;
    private volatile boolean stopped;

    public DeadlineGate(
            Duration timeout, ConsensusEngine engine, Clocks clocks, TimeCorrection correction, Scheduler scheduler) {
        this.timeout = timeout;
        this.engine = engine;
        this.clocks = clocks;
        this.correction = correction;
        this.scheduler = scheduler;
        this.releases = new RecurringTask(scheduler, PAUSE_MILLIS, this::release);
    }

    @Override
    public <T> CompletionStage<T> pass(Supplier<CompletionStage<T>> proposal) {
        if (waiters.isEmpty() && isOpen(engine.status())) {
            return proposal.get();
        }
        Waiter waiter = new Waiter(new CompletableFuture<>(), scheduler.nanoTime());
        CompletionStage<T> result = waiter.turn().thenCompose(turn -> proposal.get());
        waiters.add(waiter);
        if (stopped) {
            refuse(waiter, new ConsensusError.Closed());
        }
        releases.runWithin(0);
        return result;
    }

    private CompletionStage<Long> release() {
        // Only those that wait now, so that a stream of commands cannot occupy the scheduler.
        for (Waiter waiter : waiters.toArray(Waiter[]::new)) {
            EngineStatus status = engine.status();
            if (isOpen(status)) {
                waiter.turn().complete(true);
            } else if (!status.leading()) {
                refuse(waiter, new ConsensusError.NotLeader(Optional.empty()));
            } else if (scheduler.nanoTime() - waiter.sinceNanos() >= timeout.toNanos()) {
                refuse(waiter, new ConsensusError.Timeout(timeout));
            } else {
                return RecurringTask.againAfter(PAUSE_MILLIS);
            }
            waiters.poll();
        }
        return RecurringTask.againAfter(RecurringTask.IDLE);
    }

    private static void refuse(Waiter waiter, ConsensusError error) {
        waiter.turn().completeExceptionally(error.asException());
    }

    private boolean isOpen(EngineStatus status) {
        if (!status.leading()) {
            // The command will be refused, with the better reason. But a node without a leader may
            // win its election before its engine gets the command.
            return status.leader().isPresent() || status.health() != EngineStatus.Health.RUNNING;
        }
        if (!clocks.hasTakenOver(status)) {
            return false;
        }
        if (!clocks.mayLag()) {
            return true;
        }
        if (!clocks.isHeld()) {
            if (correction.lacksReadings() && mayAwaitReadings(status.epoch())) {
                return false;
            }
            clocks.hold(status);
        }
        return !correction.recordsLag(status);
    }

    private synchronized boolean mayAwaitReadings(long epoch) {
        if (doubt == null || doubt.epoch() != epoch) {
            doubt = new Doubt(epoch, scheduler.nanoTime());
        }
        return scheduler.nanoTime() - doubt.sinceNanos() < READINGS_NANOS;
    }

    @Override
    public void stop() {
        stopped = true;
        waiters.forEach(waiter -> refuse(waiter, new ConsensusError.Closed()));
    }
}
