package io.quorate.bench.load;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * How many operations of a load had succeeded at a moment.
 *
 * <p>On a long link, outcomes come in bursts, one for each round trip. A period of a fixed length would hold one burst
 * more or less, by chance or even by a rule, which would show as a difference. So a period runs from an outcome to the
 * same place in a later burst.
 */
record Progress(long done, long nanos) {

    private static final long POLL_NANOS = 200_000;
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);

    static Progress now(Load load) {
        return new Progress(load.outcomes().done(), System.nanoTime());
    }

    /** Waits for the next outcome, unless {@code isOver}. */
    static Progress atNextOutcome(Load load, BooleanSupplier isOver) throws InterruptedException {
        awaitDone(load, load.outcomes().done() + 1, isOver);
        return now(load);
    }

    /** Waits until a whole number of bursts has followed this progress, unless {@code isOver}. */
    Progress afterWholeBursts(Load load, BooleanSupplier isOver) throws InterruptedException {
        long bursts = (load.outcomes().done() - done) / load.burstSize() + 1;
        long goal = done + bursts * load.burstSize();
        awaitDone(load, goal, isOver);
        Progress now = now(load);
        // The rest of that burst belongs to the next period.
        return now.done > goal && now.done - goal < load.burstSize() ? new Progress(goal, now.nanos) : now;
    }

    /** A failure ends the wait too. */
    private static void awaitDone(Load load, long goal, BooleanSupplier isOver) throws InterruptedException {
        Outcomes outcomes = load.outcomes();
        long failures = outcomes.failures();
        long deadline = System.nanoTime()
                + Math.min(WAIT_MAX.toNanos(), load.target().timeout().toNanos());
        while (outcomes.done() < goal
                && outcomes.failures() == failures
                && System.nanoTime() - deadline < 0
                && !isOver.getAsBoolean()) {
            load.check();
            Threads.parkUntil(System.nanoTime() + POLL_NANOS);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
    }

    double perSecondSince(Progress earlier) {
        return (done - earlier.done) * 1e9 / (nanos - earlier.nanos);
    }
}
