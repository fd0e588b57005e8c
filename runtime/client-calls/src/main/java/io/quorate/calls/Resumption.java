package io.quorate.calls;

import java.util.concurrent.TimeUnit;

/**
 * Decides where and when a stream that follows a group's changes is opened again, and when to give up. Its owner keeps
 * the place from which the stream goes on. Not thread-safe.
 */
public final class Resumption {

    /** How long a node may be silent before a stream moves on. Nodes send a heartbeat every second. */
    public static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Routes<?> routes;
    private final Retries retries;
    private final long timeoutNanos;
    private final Refusals refusals;
    private String endpoint;

    /** The number of streams that have failed since the last reply of any node. */
    private int failedAttempts;

    private long failingSinceNanos;

    /** The number of streams that have failed since the last advance; it determines the backoff. */
    private int failuresWithoutProgress;

    private long retryAtNanos;

    /**
     * @param timeoutNanos how long streams may fail, one after the other, without any reply. Each node is tried even
     *     so, since a silent one may use up that time
     */
    public Resumption(Routes<?> routes, Retries retries, long timeoutNanos) {
        this.routes = routes;
        this.retries = retries;
        this.refusals = new Refusals(routes);
        this.timeoutNanos = timeoutNanos;
        this.endpoint = routes.target();
        this.retryAtNanos = routes.nanoTime();
    }

    /** Where the next stream is opened. */
    public String endpoint() {
        return endpoint;
    }

    /** The earliest time at which the next stream is opened. */
    public long retryAtNanos() {
        return retryAtNanos;
    }

    /**
     * Records a reply.
     *
     * @param hasAdvanced whether it has moved the place on
     */
    public void onReply(boolean hasAdvanced) {
        refusals.clear();
        failedAttempts = 0;
        if (hasAdvanced) {
            failuresWithoutProgress = 0;
        }
    }

    /** The failure of the stream, as {@link Refusals#judge} sees it. */
    public Failure judge(Failure failure) {
        return refusals.judge(endpoint, failure);
    }

    /**
     * Moves on to the next node, after a stream has failed.
     *
     * @return false if the timeout or the attempt limit is reached; both then begin anew
     */
    public boolean failOver() {
        long now = routes.nanoTime();
        if (failedAttempts++ == 0) {
            failingSinceNanos = now;
        }
        endpoint = routes.followsLeader() ? routes.after(endpoint) : endpoint;
        // The first failure may have ended a stream that worked, so that node is tried again too.
        boolean hasTriedAll =
                !routes.followsLeader() || failedAttempts > routes.endpoints().size();
        if (!retries.allowsRetry(failedAttempts) || (hasTriedAll && now - failingSinceNanos > timeoutNanos)) {
            failedAttempts = 0;
            return false;
        }
        failuresWithoutProgress++;
        retryAtNanos = now + TimeUnit.MILLISECONDS.toNanos(retries.delayMillis(failuresWithoutProgress));
        return true;
    }
}
