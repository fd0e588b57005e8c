package io.quorate.calls;

import java.util.function.LongSupplier;

/**
 * A node as a client sees it: how long it has left calls unanswered. A suspended process, or one behind a dead link,
 * does not refuse connections, so only its silence reveals it. A subclass adds the connections. Thread-safe.
 */
public abstract class Node {

    private final LongSupplier nanoTime;
    private int unanswered;
    private long answeredNanos;

    /** The silence until the last cancellation, which the next call continues. */
    private long carriedNanos;

    protected Node(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    public synchronized void onRequest() {
        if (unanswered == 0) {
            answeredNanos = nanoTime.getAsLong() - carriedNanos;
        }
        unanswered++;
    }

    /** Records a response, which may be a refusal. */
    public synchronized void onResponse() {
        unanswered--;
        answeredNanos = nanoTime.getAsLong();
        carriedNanos = 0;
    }

    /** Records that a call was cancelled before its response. */
    public synchronized void onCancelled() {
        unanswered--;
        carriedNanos = nanoTime.getAsLong() - answeredNanos;
    }

    /**
     * Records that a call failed without a response.
     *
     * @param sent whether the request may have reached the node
     */
    public synchronized void onNoResponse(boolean sent) {
        unanswered--;
        carriedNanos = 0;
    }

    /** Whether calls are in flight, and none has been answered for more than {@code nanos}. */
    public synchronized boolean isSilentFor(long nanos) {
        return unanswered > 0 && nanoTime.getAsLong() - answeredNanos > nanos;
    }

    /** Whether a redirect to this node would be in vain, since it cannot be reached from here. */
    public boolean isLost() {
        return false;
    }

    /** Closes the connections, and fails the calls in flight. It may be called again. */
    public abstract void close();

    /** Waits a bounded time for {@link #close} to finish. */
    public void awaitEnd() throws InterruptedException {}
}
