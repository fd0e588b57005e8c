package io.quorate.kv.protocol;

import io.quorate.support.Burst;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Batches the replies of one connection. Any thread adds replies, and the connection's event loop writes all that have
 * accumulated with one flush. Replies that are added during a {@link Burst} wake the event loop once, at its end.
 *
 * @param <R> a reply, in the form that the front end writes
 */
public final class ReplyQueue<R> {

    private final Queue<R> replies = new ConcurrentLinkedQueue<>();
    private final SharedTask flush;

    /**
     * Creates an empty queue.
     *
     * @param flush removes replies from {@link #pending} and writes them; runs on {@code eventLoop}
     */
    public ReplyQueue(Executor eventLoop, Runnable flush) {
        this.flush = new SharedTask(Burst::atEnd, task -> execute(eventLoop, task), flush);
    }

    private void execute(Executor eventLoop, Runnable task) {
        try {
            eventLoop.execute(task);
        } catch (RejectedExecutionException e) {
            // Drop the replies: the event loop rejects tasks only after the front end has stopped
            // and closed its connections.
            replies.clear();
        }
    }

    /** Queues a reply, and schedules a flush. Thread-safe. */
    public void add(R reply) {
        replies.add(reply);
        flush.request();
    }

    /** The replies that have not been written, oldest first. Only the event loop removes them. */
    public Queue<R> pending() {
        return replies;
    }
}
