package io.quorate.bench.server;

import io.quorate.bench.load.Measurement;
import io.quorate.bench.load.Outcomes;
import io.quorate.bench.throughput.Workload;
import java.time.Duration;
import org.HdrHistogram.Histogram;

/**
 * Stops a measurement as soon as the cluster cannot keep up: an operation has failed, or the operations that have
 * exceeded the latency limit are already more than 1 % of the total expected for the whole measurement.
 */
final class FallingBehind implements Measurement.StopRule {

    private static final double SLOW_SHARE = 0.01;

    private final Workload workload;
    private final long latencyMaxNanos;
    private final long lengthNanos;

    /** The number of completed operations at the last check. */
    private long done;

    /** The elapsed time at which {@link #done} last changed. */
    private long changedNanos;

    FallingBehind(Workload workload, Duration latencyMax, Duration length) {
        this.workload = workload;
        this.latencyMaxNanos = latencyMax.toNanos();
        this.lengthNanos = length.toNanos();
    }

    @Override
    public boolean isMet(Outcomes outcomes, long nanos) {
        return outcomes.failures() > 0 || (nanos > 0 && isSlow(outcomes.latencies(), nanos));
    }

    private boolean isSlow(Histogram latencies, long nanos) {
        long now = latencies.getTotalCount();
        if (now != done) {
            done = now;
            changedNanos = nanos;
        }
        double expectedTotal = (double) now * Math.max(lengthNanos, nanos) / nanos;
        long slow = now - latencies.getCountBetweenValues(0, latencyMaxNanos);
        return slow + late(nanos - changedNanos) > SLOW_SHARE * expectedTotal;
    }

    /**
     * Estimates how many operations in flight already exceed the latency limit, given that none has completed for
     * {@code silentNanos}.
     */
    private long late(long silentNanos) {
        long over = silentNanos - latencyMaxNanos;
        if (over <= 0) {
            return 0;
        }
        return workload.isClosed() ? workload.outstanding() : 1 + Math.round(over / 1e9 * workload.perSecond());
    }
}
