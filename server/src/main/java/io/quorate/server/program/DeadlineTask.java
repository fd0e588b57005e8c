package io.quorate.server.program;

import io.quorate.kv.program.Keyspace;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.clock.Clocks;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs a given step, which proposes a command, whenever a deadline in the replicated state is due according to the
 * group's time (see {@link Clocks}).
 */
final class DeadlineTask {

    /** The pause between two runs of {@link #step}, so that a single run handles deadlines that are close together. */
    private static final long PAUSE_MILLIS = 5;

    /**
     * The delay before {@link #step} is retried after it has proposed no command, for example because this node is not
     * the leader.
     */
    private static final long RETRY_MILLIS = 25;

    /**
     * The longest sleep before the time is checked again. The estimate of the group's time can jump when the clocks of
     * other nodes become known.
     */
    private static final long SLEEP_MILLIS_MAX = 500;

    private final VersionedStore store;
    private final Clocks clocks;
    private final LongSupplier nextDeadline;
    private final Supplier<Optional<CompletionStage<?>>> step;
    private final RecurringTask task;

    /** The deadline until which the task sleeps. Storing an earlier deadline wakes the task. */
    private volatile long awaited = Keyspace.NEVER;

    /**
     * Creates a task that is not started.
     *
     * @param nextDeadline returns the earliest deadline, or {@link Keyspace#NEVER}
     * @param step proposes a command; returns empty if this node cannot do that now
     */
    DeadlineTask(
            VersionedStore store,
            Clocks clocks,
            Scheduler scheduler,
            LongSupplier nextDeadline,
            Supplier<Optional<CompletionStage<?>>> step) {
        this.store = store;
        this.clocks = clocks;
        this.nextDeadline = nextDeadline;
        this.step = step;
        this.task = new RecurringTask(scheduler, RETRY_MILLIS, this::runIfDue);
    }

    void start() {
        store.addListener(() -> {
            if (nextDeadline.getAsLong() < awaited) {
                task.runWithin(0);
            }
        });
        task.runWithin(0);
    }

    private CompletionStage<Long> runIfDue() {
        // Reset awaited before reading the next deadline: the listener in start() then wakes this
        // task for any deadline that is stored during the read.
        awaited = Keyspace.NEVER;
        long next = nextDeadline.getAsLong();
        awaited = next;
        if (next == Keyspace.NEVER) {
            return RecurringTask.againAfter(RecurringTask.IDLE);
        }
        long now = clocks.comparedMillis();
        if (next > now) {
            return RecurringTask.againAfter(Math.min(next - now, SLEEP_MILLIS_MAX));
        }
        return step.get()
                .map(proposed -> proposed.thenApply(done -> pauseAfterStep()))
                .orElseGet(() -> RecurringTask.againAfter(RETRY_MILLIS));
    }

    /**
     * The pause before {@link #step} runs again. One run handles a bounded number of deadlines, so there is no pause if
     * more are already due.
     */
    private long pauseAfterStep() {
        return nextDeadline.getAsLong() <= store.timeMillis() ? 0 : PAUSE_MILLIS;
    }
}
