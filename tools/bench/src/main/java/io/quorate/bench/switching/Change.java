package io.quorate.bench.switching;

import io.quorate.bench.cluster.Timeline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An engine change that all nodes have completed. Its times are those of {@link System#nanoTime}. */
record Change(
        int generation,
        String engine,
        long requestNanos,
        long responseNanos,
        long completedNanos,
        List<String> retryReasons,
        ChangeSample.@Nullable Kill kill) {

    /**
     * Combines the change with the pause that the client saw.
     *
     * @param originNanos the beginning of the run's timeline
     * @param toNanos a time after the change at which writes were served again
     */
    ChangeSample sample(Timeline timeline, long originNanos, long toNanos, long failedCalls) {
        Timeline.Gap pause = timeline.longestGap(requestNanos, toNanos);
        return new ChangeSample(
                generation,
                engine,
                (requestNanos - originNanos) / 1e6,
                (responseNanos - requestNanos) / 1e6,
                (completedNanos - requestNanos) / 1e6,
                (pause.beginNanos() - requestNanos) / 1e6,
                pause.nanos() / 1e6,
                timeline.latencies(requestNanos, toNanos).getMaxValue() / 1e6,
                failedCalls,
                retryReasons,
                kill);
    }
}
