package io.quorate.bench.switching;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One change of engine. All times but {@code askedMillis} count from its first request.
 *
 * @param generation its number, from 1 up
 * @param engine the engine after it
 * @param askedMillis when it was asked for, from the begin of the timeline
 * @param answeredMillis when a request was answered with success
 * @param completedMillis when all nodes had completed it, a killed one too
 * @param pauseFromMillis when the pause began
 * @param pauseMillis the longest time without an acknowledgement, until writes were served after
 *     its completion
 * @param slowestWriteMillis the longest latency of a write in that time
 * @param failedCalls writes that were refused or had an unknown outcome in that time
 * @param repetitions for each request that had to be repeated, why
 * @param kill null if no node was killed
 */
public record ChangeSample(
        int generation,
        String engine,
        double askedMillis,
        double answeredMillis,
        double completedMillis,
        double pauseFromMillis,
        double pauseMillis,
        double slowestWriteMillis,
        int failedCalls,
        List<String> repetitions,
        @Nullable Kill kill) {

    /** How far a change had come. */
    public enum Phase {
        /** The request had no answer yet. */
        UNANSWERED,
        /** It had one, and some node had not completed the change. */
        COMPLETING,
        /** All nodes had completed the change. */
        OVER
    }

    /**
     * The kill of a node.
     *
     * @param node its number
     * @param led whether it led before the change
     * @param atMillis when it was killed
     * @param phase as seen just before the kill
     */
    public record Kill(int node, boolean led, double atMillis, Phase phase) {}

    /** Whether a node was killed while the change was under way. */
    public boolean isHit() {
        return kill != null && kill.phase() != Phase.OVER;
    }
}
