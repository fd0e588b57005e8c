package io.quorate.bench.switching;

import io.quorate.bench.failover.Timeline;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change of engine that all nodes have completed, with its moments by {@link System#nanoTime}.
 */
record Change(
        int generation,
        String engine,
        long askedNanos,
        long answeredNanos,
        long completedNanos,
        List<String> repetitions,
        ChangeSample.@Nullable Kill kill) {

    /**
     * What the client saw of it.
     *
     * @param originNanos when the timeline of the run began
     * @param toNanos a moment at which writes were served again
     */
    ChangeSample sample(Timeline timeline, long originNanos, long toNanos, int failedCalls) {
        Timeline.Gap pause = timeline.longestGap(askedNanos, toNanos);
        return new ChangeSample(
                generation,
                engine,
                (askedNanos - originNanos) / 1e6,
                (answeredNanos - askedNanos) / 1e6,
                (completedNanos - askedNanos) / 1e6,
                (pause.beginNanos() - askedNanos) / 1e6,
                pause.nanos() / 1e6,
                timeline.latencies(askedNanos, toNanos).getMaxValue() / 1e6,
                failedCalls,
                repetitions,
                kill);
    }
}
