package io.quorate.runtime.session;

import io.quorate.api.NodeId;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** When a request is sent again. Not thread-safe. */
final class RetryTimer {

    private static final long AFTER_REFUSAL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int REFUSAL_DOUBLINGS_MAX = 5;
    private static final long AFTER_SILENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int SILENCE_DOUBLINGS_MAX = 2;

    /** The node that got the last attempt; null before the first. */
    private @Nullable NodeId target;

    /** Whether the last attempt went to the local engine, which always answers. */
    private boolean awaitsEngine;

    private long dueNanos;
    private int attempts;

    /** Whether an attempt is due. After a change of leader it is, at once. */
    boolean isDue(NodeId leader, long nowNanos) {
        return !leader.equals(target) || (!awaitsEngine && nowNanos - dueNanos >= 0);
    }

    void onSent(NodeId to, boolean isLocal, long nowNanos) {
        attempts = to.equals(target) ? attempts + 1 : 0;
        target = to;
        awaitsEngine = isLocal;
        dueNanos = nowNanos + (AFTER_SILENCE_NANOS << Math.min(attempts, SILENCE_DOUBLINGS_MAX));
    }

    void onRefused(long nowNanos) {
        awaitsEngine = false;
        dueNanos = nowNanos + (AFTER_REFUSAL_NANOS << Math.min(attempts, REFUSAL_DOUBLINGS_MAX));
    }
}
