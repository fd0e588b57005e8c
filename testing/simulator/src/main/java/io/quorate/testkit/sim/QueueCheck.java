package io.quorate.testkit.sim;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ReadMode;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** Gives a follower more log than its link carries at once, and checks how that uses the link. */
final class QueueCheck {

    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final int COMMAND_BYTES = 8 << 10;
    private static final long BYTES_PER_SECOND_MAX = 300_000;

    /** For how long the log of one check occupies the follower's link. */
    private static final long LOG_NANOS = 15 * SECOND;

    /** What an engine may send before it knows how thin a link is. */
    private static final int FIRST_BYTES = 192 << 10;

    private static final long READ_INTERVAL_NANOS = 200 * MILLI;

    private final SimCluster cluster;
    private final World world;
    private final SimLinks links;
    private final CheckLoad load;
    private final SimNode follower;
    private final long bytesPerSecond;

    /** @param bytesPerSecond the rate to which the follower's links are limited */
    QueueCheck(SimCluster cluster, CheckLoad load, SimNode follower, long bytesPerSecond) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.links = Objects.requireNonNull(world.links);
        this.load = load;
        this.follower = follower;
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Thins a follower's links so far that the others carry twice as much. */
    static QueueCheck thinning(SimCluster cluster, CheckLoad load, SimNode follower) {
        SimLinks links = Objects.requireNonNull(cluster.world().links);
        long rate = Math.min(BYTES_PER_SECOND_MAX, SECOND * 1_000 / links.nanosFor(2_000));
        links.throttle(follower.index(), rate);
        return new QueueCheck(cluster, load, follower, rate);
    }

    /** Writes more than the follower's link carries, and then lets the follower catch up. */
    void fallBehind() {
        long endNanos = startWriting();
        watch("a follower that falls behind", LOG_NANOS, () -> {
            if (world.timeline.now() < endNanos) {
                return false;
            }
            load.stop();
            return load.outstanding() == 0 && load.haveAllCaughtUp();
        });
    }

    /** Writes while the follower's connections are down, and then lets it catch up. */
    void comeBack() {
        long downNanos = startWriting() - world.timeline.now();
        for (SimNode other : cluster.nodes()) {
            if (other != follower) {
                links.reset(follower.index(), other.index(), downNanos);
            }
        }
        load.pass(downNanos);
        load.stop();
        watch("a follower that comes back", LOG_NANOS, load::haveAllCaughtUp);
    }

    /** Writes at 1.5 times the follower's rate, and returns when the log will be complete. */
    private long startWriting() {
        load.start(nanosFor(COMMAND_BYTES) * 2 / 3, COMMAND_BYTES);
        return world.timeline.now() + LOG_NANOS * 2 / 3;
    }

    /**
     * Runs the world until the follower has its log, while that follower reads. The log must fill the link, and must
     * not keep a long queue before it.
     *
     * @param logNanos for how long the log occupies the link
     */
    void watch(String who, long logNanos, BooleanSupplier isDone) {
        long queueNanosMax = 3 * SECOND / 4 + 2 * load.stepNanos() + nanosFor(2 * COMMAND_BYTES);
        Samples samples = new Samples(queueNanosMax);
        links.measureQueues(true);
        load.await(
                "the log does not fill the link of " + who + ", and arrive",
                Duration.ofNanos(logNanos * 5 / 4 + 2 * SECOND + 12 * load.stepNanos()),
                () -> {
                    samples.take();
                    return isDone.getAsBoolean();
                });
        links.measureQueues(false);
        if (samples.longQueueNanos > nanosFor(FIRST_BYTES) + SECOND + 2 * load.stepNanos()) {
            world.fail("the log keeps a queue of more than %d ms before the link of %s, for %d ms"
                    .formatted(queueNanosMax / MILLI, who, samples.longQueueNanos / MILLI));
        }
    }

    private long nanosFor(long bytes) {
        return bytes * SECOND / bytesPerSecond;
    }

    /** Adds up the time with a long queue, and reads at the follower now and then. */
    private final class Samples {
        final long queueNanosMax;
        long longQueueNanos;
        long lastNanos = world.timeline.now();
        long nextReadNanos;

        Samples(long queueNanosMax) {
            this.queueNanosMax = queueNanosMax;
        }

        void take() {
            long now = world.timeline.now();
            if (links.queueNanos(follower.index(), Channel.MESSAGES) > queueNanosMax) {
                longQueueNanos += now - lastNanos;
            }
            lastNanos = now;
            SimProcess process = follower.process();
            ConsensusEngine engine = follower.engine();
            if (now >= nextReadNanos && process != null && engine != null) {
                // A read shows the follower how far behind it is, which must not make it fetch
                // twice.
                nextReadNanos = now + READ_INTERVAL_NANOS;
                process.run(() -> engine.read(ReadMode.LINEARIZABLE));
            }
        }
    }
}
