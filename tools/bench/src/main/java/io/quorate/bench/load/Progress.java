package io.quorate.bench.load;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** How many operations of a load had succeeded at a moment. */
record Progress(long done, long nanos) {

    private static final long POLL_NANOS = 200_000;
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);

    static Progress now(Outcomes outcomes) {
        return new Progress(outcomes.done(), System.nanoTime());
    }

    /**
     * The progress just after the next outcome. On a long link, outcomes come in bursts, one for
     * each round trip. A period of a fixed length would hold one burst more or less by chance, or
     * even by a rule, which would show as a difference.
     *
     * @param isOver ends the wait
     */
    static Progress atNextOutcome(Load load, BooleanSupplier isOver) throws InterruptedException {
        Outcomes outcomes = load.outcomes();
        long before = outcomes.done() + outcomes.failures();
        long deadline =
                System.nanoTime() + Math.min(WAIT_MAX.toNanos(), load.target().timeout().toNanos());
        while (outcomes.done() + outcomes.failures() == before
                && System.nanoTime() - deadline < 0
                && !isOver.getAsBoolean()) {
            load.check();
            Threads.parkUntil(System.nanoTime() + POLL_NANOS);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        return now(outcomes);
    }

    double perSecondSince(Progress earlier) {
        return (done - earlier.done) * 1e9 / (nanos - earlier.nanos);
    }
}
