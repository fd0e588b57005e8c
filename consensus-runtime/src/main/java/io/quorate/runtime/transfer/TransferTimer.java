package io.quorate.runtime.transfer;

/**
 * Decides when a transfer resends its request, and when it is aborted. The timeout counts from the
 * last progress, so a slow transfer of any size can finish.
 */
public final class TransferTimer {

    /** The default time after which a request without a response is resent. */
    public static final long RETRY_NANOS = 500_000_000L;

    /** The default time without progress after which a transfer is aborted. */
    public static final long TIMEOUT_NANOS = 10_000_000_000L;

    private final long retryNanos;
    private final long timeoutNanos;
    private long lastProgressNanos;
    private long lastActivityNanos;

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
    }

    /** Postpones the retry, but not the timeout. */
    public void onRequestSent(long nowNanos) {
        lastActivityNanos = nowNanos;
    }

    public boolean isRetryDue(long nowNanos) {
        return nowNanos - lastActivityNanos > retryNanos;
    }

    public boolean isTimedOut(long nowNanos) {
        return nowNanos - lastProgressNanos > timeoutNanos;
    }
}
