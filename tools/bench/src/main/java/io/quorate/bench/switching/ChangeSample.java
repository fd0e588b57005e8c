package io.quorate.bench.switching;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The measurements of one engine change. All times but {@code askedMillis} count from the first request for the change.
 *
 * @param generation the generation that the change begins, from 1 up
 * @param engine the new engine
 * @param askedMillis the time of the first request, from the beginning of the timeline
 * @param answeredMillis when a request succeeded
 * @param completedMillis when all nodes, including a killed one, had completed the change
 * @param pauseFromMillis when the pause began
 * @param pauseMillis the longest time without an acknowledgement, from the request until writes were served after the
 *     completion
 * @param slowestWriteMillis the longest latency of a write in that period
 * @param failedCalls the writes in that period that were refused or have an unknown outcome
 * @param repetitions the reason for each retry of the request
 * @param kill null if no node was killed
 */
record ChangeSample(
        int generation,
        String engine,
        double askedMillis,
        double answeredMillis,
        double completedMillis,
        double pauseFromMillis,
        double pauseMillis,
        double slowestWriteMillis,
        long failedCalls,
        List<String> repetitions,
        @Nullable Kill kill) {

    /** The progress of a change. */
    enum Phase {
        /** The request has no response yet. */
        UNANSWERED,
        /** The request has a response, but some node has not completed the change. */
        COMPLETING,
        /** All nodes have completed the change. */
        OVER
    }

    /**
     * The kill of a node.
     *
     * @param led whether the node was the leader before the change
     * @param phase the progress of the change just before the kill
     */
    record Kill(int node, boolean led, double atMillis, Phase phase) {}

    boolean isKillDuringChange() {
        return kill != null && kill.phase() != Phase.OVER;
    }
}
