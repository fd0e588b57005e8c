package io.quorate.runtime.transfer;

/**
 * Decides when the bytes of a transfer are late, and when it times out. Both delays restart whenever the transfer makes
 * progress, so a slow transfer of any size can finish. Both also back off exponentially, so that retries do not flood a
 * slow link, and a later attempt waits long enough for a slow peer.
 */
public final class TransferTimer {

    /** The default time after which a request without a response is resent. */
    public static final long RETRY_NANOS = 500_000_000L;

    /** The default time without progress after which a transfer is aborted. */
    public static final long TIMEOUT_NANOS = 10_000_000_000L;

    /**
     * The largest factor by which the retry interval grows. It keeps that interval well below the time after which the
     * sender of a snapshot gives up waiting for the next request.
     */
    private static final int RETRY_FACTOR_MAX = 4;

    private static final int TIMEOUT_FACTOR_MAX = 8;

    private final long retryNanos;
    private final long timeoutNanos;
    private long lastProgressNanos;
    private long lastActivityNanos;

    /**
     * The factor by which the retry interval is multiplied; 0 if no request was sent since the transfer last made
     * progress.
     */
    private int retryFactor;

    private int timeoutFactor = 1;

    /** Starts a timer with the default durations. */
    public TransferTimer(long nowNanos) {
        this(RETRY_NANOS, TIMEOUT_NANOS, nowNanos);
    }

    public TransferTimer(long retryNanos, long timeoutNanos, long nowNanos) {
        this.retryNanos = retryNanos;
        this.timeoutNanos = timeoutNanos;
        this.lastProgressNanos = nowNanos;
        this.lastActivityNanos = nowNanos;
    }

    /** Postpones both the retry and the timeout. */
    public void onProgress(long nowNanos) {
        lastProgressNanos = nowNanos;
        lastActivityNanos = nowNanos;
        retryFactor = 0;
    }

    /** Schedules the next retry after twice the previous interval. The timeout does not move. */
    public void onRequestSent(long nowNanos) {
        lastActivityNanos = nowNanos;
        retryFactor = Math.min(RETRY_FACTOR_MAX, Math.max(1, 2 * retryFactor));
    }

    /** Doubles the timeout of the next attempt, which begins with {@link #onProgress}. */
    public void onTimedOut() {
        timeoutFactor = Math.min(TIMEOUT_FACTOR_MAX, 2 * timeoutFactor);
    }

    /** Resets the timeout to its initial length, because a transfer has completed. */
    public void onCompleted() {
        timeoutFactor = 1;
    }

    public long silentNanos(long nowNanos) {
        return nowNanos - lastProgressNanos;
    }

    public boolean isRetryDue(long nowNanos) {
        return nowNanos - lastActivityNanos > retryNanos * Math.max(1, retryFactor);
    }

    public boolean isTimedOut(long nowNanos) {
        return silentNanos(nowNanos) > timeoutNanos * timeoutFactor;
    }
}
