package io.quorate.bench.load;

import io.quorate.bench.stats.Plateau;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The warm-up of a target: how long it took, and whether the throughput had leveled off by then. */
public record WarmUp(long millis, boolean flat) {

    private static final long READING_MILLIS = 250;

    /**
     * Lets a load run until its throughput is flat or the timeout has passed, and stops the load.
     *
     * @param window the throughput is sampled about every 250 ms, and the last {@code window} samples are compared with
     *     the {@code window} samples before them
     */
    public static WarmUp run(Load load, int window, Duration timeout) throws InterruptedException {
        Plateau plateau = new Plateau(window);
        long begin = System.nanoTime();
        try (load) {
            Progress last = Progress.atNextOutcome(load, timeout::isZero);
            while (!plateau.isReached() && System.nanoTime() - begin < timeout.toNanos()) {
                TimeUnit.MILLISECONDS.sleep(READING_MILLIS);
                Progress next = last.afterWholeBursts(load, () -> false);
                plateau.add(next.perSecondSince(last));
                last = next;
            }
            load.stop();
        }
        return new WarmUp(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin), plateau.isReached());
    }
}
