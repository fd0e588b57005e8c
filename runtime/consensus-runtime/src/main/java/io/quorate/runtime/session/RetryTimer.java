package io.quorate.runtime.session;

import io.quorate.api.NodeId;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The retry schedule of a request. Requests that were sent together share one instance.
 *
 * @param target the node that got the last attempt; null before the first
 * @param isAwaited whether the last attempt has no outcome yet
 * @param dueNanos when that outcome is late; after a refusal, when the next attempt is due
 */
record RetryTimer(@Nullable NodeId target, boolean isAwaited, long dueNanos, int attempts) {

    static final RetryTimer UNSENT = new RetryTimer(null, false, 0, 0);

    private static final long AFTER_REFUSAL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int REFUSAL_DOUBLINGS_MAX = 5;
    private static final long AFTER_SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int SILENCE_DOUBLINGS_MAX = 2;

    /** Whether the next attempt is due. After a change of leader, it is due at once. */
    boolean isDue(NodeId leader, long nowNanos) {
        return !leader.equals(target) || (!isAwaited && nowNanos - dueNanos >= 0);
    }

    /** Whether the leader's outcome for the last attempt was late at this time. */
    boolean wasLate(NodeId leader, long atNanos) {
        return isAwaited && leader.equals(target) && atNanos - dueNanos >= 0;
    }

    RetryTimer sent(NodeId to, long nowNanos) {
        int next = to.equals(target) ? attempts + 1 : 0;
        long wait = AFTER_SILENCE_NANOS << Math.min(next, SILENCE_DOUBLINGS_MAX);
        return new RetryTimer(to, true, nowNanos + wait, next);
    }

    RetryTimer refused(long nowNanos) {
        long wait = AFTER_REFUSAL_NANOS << Math.min(attempts, REFUSAL_DOUBLINGS_MAX);
        return new RetryTimer(target, false, nowNanos + wait, attempts);
    }
}
