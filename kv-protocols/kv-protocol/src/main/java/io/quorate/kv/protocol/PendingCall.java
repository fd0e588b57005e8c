package io.quorate.kv.protocol;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A client's call that waits for its reply in {@link PendingCalls}. A protocol extends it with the encoded request. The
 * event loop records the outcome; a callback thread then runs the call as a task, which completes the caller's future.
 *
 * @param <A> the reply
 */
public abstract class PendingCall<A> implements Runnable {

    private final long deadlineNanos;
    private final CompletableFuture<A> future = new CompletableFuture<>();
    private long sequence;
    private @Nullable A reply;
    private @Nullable KvFailure failure;

    /** Creates a call whose timeout starts now. */
    protected PendingCall(long timeoutNanos) {
        this.deadlineNanos = System.nanoTime() + timeoutNanos;
    }

    /**
     * The id that matches a reply to this call. By default, calls are numbered from 1 in the order in which they are
     * sent.
     */
    public long id() {
        return sequence;
    }

    void assignSequence(long number) {
        sequence = number;
    }

    /** The deadline, by {@link System#nanoTime}. */
    public final long deadlineNanos() {
        return deadlineNanos;
    }

    /** The future that the caller waits for. */
    public final CompletableFuture<A> future() {
        return future;
    }

    /** Whether the caller has cancelled the future, so that the call must not be sent any more. */
    public final boolean isCancelled() {
        return future.isCancelled();
    }

    /** Records the reply. */
    public final void setReply(A value) {
        reply = value;
    }

    /** Records that the call has failed. */
    public final void setFailure(KvFailure cause) {
        failure = cause;
    }

    @Override
    public final void run() {
        if (failure == null) {
            future.complete(reply);
        } else {
            future.completeExceptionally(failure);
        }
    }
}
