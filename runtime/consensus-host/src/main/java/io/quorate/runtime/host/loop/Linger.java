package io.quorate.runtime.host.loop;

import java.util.concurrent.TimeUnit;

/**
 * Decides whether a proposal waits (lingers) for others. Busy callers propose again as soon as they have their results,
 * but not at the same instant. If the first of them went ahead, it would take a round of messages and syncs for itself,
 * behind which the others would wait. Not thread-safe.
 *
 * <p>Results set a deadline. It is a <em>miss</em> unless as many commands arrive before it. If they do, and are
 * several, it is a <em>hit</em>. Proposals linger only while there are four hits for each miss.
 */
public final class Linger {
    static final long NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(1);

    public static final int SCORE_NEEDED = 8;
    private static final int SCORE_MAX = 16;
    private static final int MISS_PENALTY = 4;

    /** The results for which no new command has arrived. */
    private int expected;

    /** A single caller that comes back does not show that several would do so together. */
    private boolean expectsSeveral;

    private long deadlineNanos;
    private int score;

    /**
     * Called before results are reported.
     *
     * @param tookNanos how long the newest of their commands has taken; none lingers for longer
     */
    void onResults(int count, long tookNanos, long nowNanos) {
        if (expected > 0 && nowNanos - deadlineNanos >= 0) {
            onMiss();
        }
        expected += count;
        expectsSeveral = expected > 1;
        deadlineNanos = nowNanos + Math.min(NANOS_MAX, tookNanos);
    }

    /** Gives up on the callers that have not come back. */
    void onMiss() {
        score = Math.max(0, score - MISS_PENALTY);
        expected = 0;
    }

    /** Called for new commands. Returns how long they may linger; 0 if all go ahead now. */
    long onCommands(int count, long nowNanos) {
        long leftNanos = deadlineNanos - nowNanos;
        if (expected == 0 || leftNanos <= 0) {
            return 0;
        }
        expected = Math.max(0, expected - count);
        if (expected > 0) {
            return score >= SCORE_NEEDED ? leftNanos : 0;
        }
        if (expectsSeveral) {
            score = Math.min(SCORE_MAX, score + 1);
        }
        return 0;
    }
}
