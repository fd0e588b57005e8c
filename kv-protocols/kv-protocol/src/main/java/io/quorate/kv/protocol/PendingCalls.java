package io.quorate.kv.protocol;

import io.quorate.kv.KvErrorCode;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a client's connection that have no reply yet. It batches new calls for the event loop, matches replies
 * to calls, and fails calls at their deadlines.
 *
 * <p>A call is first <em>submitted</em> by any thread, then <em>unsent</em> until the network accepts it, then
 * <em>sent</em>. Only a sent call can have an unknown outcome; an unsent call that times out is never sent.
 *
 * <p>All methods except {@link #submit} are for the event loop only.
 *
 * @param <C> the protocol's type of call
 */
public final class PendingCalls<C extends PendingCall<?>> {

    private final ScheduledExecutorService eventLoop;
    private final Callbacks callbacks;
    private final Runnable send;
    private final Consumer<C> onNotSent;
    private final SharedTimer timer;
    private final SharedTask accept = new SharedTask(this::defer, this::execute, this::accept);

    private final Queue<C> submitted = new ConcurrentLinkedQueue<>();
    private final Queue<C> unsent = new ArrayDeque<>();
    private final Map<Long, C> sent = new HashMap<>();
    private long accepted;
    private volatile boolean stopped;

    /**
     * Creates an empty set of calls.
     *
     * @param callbacks completes the callers' futures; the owner wakes it after it has read replies
     * @param send writes calls from {@link #unsent} while the network accepts them
     * @param onNotSent receives each call that this connection will not send; once the event loop has stopped, it runs
     *     on the thread that submits the call
     */
    public PendingCalls(ScheduledExecutorService eventLoop, Callbacks callbacks, Runnable send, Consumer<C> onNotSent) {
        this.eventLoop = eventLoop;
        this.callbacks = callbacks;
        this.send = send;
        this.onNotSent = onNotSent;
        this.timer = new SharedTimer(eventLoop, this::expire);
    }

    /** Adds a call. Calls that are submitted before the event loop wakes up form one batch. */
    public void submit(C call) {
        submitted.add(call);
        accept.request();
    }

    /**
     * Calls wait while earlier replies are being delivered. Otherwise, threads that block on those replies would send
     * their next calls one by one, as they are woken.
     */
    private boolean defer(Runnable wake) {
        return Callbacks.afterwards(wake) || callbacks.afterQueuedTasks(wake);
    }

    private void execute(Runnable task) {
        try {
            eventLoop.execute(task);
        } catch (RejectedExecutionException e) {
            // The event loop has stopped because the client is closed, so run the task on this
            // thread.
            stopped = true;
            task.run();
        }
    }

    private void accept() {
        if (stopped) {
            handBack(submitted);
            return;
        }
        for (C call = submitted.poll(); call != null; call = submitted.poll()) {
            call.assignSequence(++accepted);
            unsent.add(call);
            timer.by(call.deadlineNanos());
        }
        send.run();
    }

    /** The calls to send, oldest first. Pass each one that is removed to {@link #markSent}. */
    public Queue<C> unsent() {
        return unsent;
    }

    /** Records that a call is being written, so that it may take effect from now on. */
    public void markSent(C call) {
        sent.put(call.id(), call);
    }

    /** The sent call with this id; null if there is none, for example because it has timed out. */
    public @Nullable C findSent(long id) {
        return sent.get(id);
    }

    /** Removes a sent call and queues its callback. The caller has already stored the outcome in {@code call}. */
    public void complete(C call) {
        sent.remove(call.id());
        callbacks.add(call);
    }

    /** Removes a sent call that the node has not executed, and treats it as not sent. */
    public void withdraw(C call) {
        sent.remove(call.id());
        onNotSent.accept(call);
    }

    /** Applies {@link #withdraw} to the sent calls that match. */
    public void withdrawIf(Predicate<C> notExecuted) {
        List<C> matching = sent.values().stream().filter(notExecuted).toList();
        matching.forEach(this::withdraw);
    }

    /** Whether there are neither unsent calls nor sent calls that await a reply. */
    public boolean isEmpty() {
        return unsent.isEmpty() && sent.isEmpty();
    }

    /** The number of calls that have reached the event loop so far. */
    public long acceptedCount() {
        return accepted;
    }

    /**
     * Passes all unsent calls, and all calls submitted later, to {@code onNotSent}. Sent calls can still get their
     * replies.
     */
    public void stopSending() {
        stopped = true;
        handBack(unsent);
        handBack(submitted);
    }

    /** Stops sending, and fails the sent calls: their connection has ended. */
    public void close(KvFailure failureOfSent) {
        timer.cancel();
        sent.values().forEach(call -> fail(call, failureOfSent));
        sent.clear();
        stopSending();
    }

    private void handBack(Queue<C> calls) {
        for (C call = calls.poll(); call != null; call = calls.poll()) {
            onNotSent.accept(call);
        }
        callbacks.wake();
    }

    private void expire() {
        expire(unsent, false);
        expire(sent.values(), true);
        callbacks.wake();
    }

    private void expire(Collection<C> calls, boolean wereSent) {
        long now = System.nanoTime();
        for (Iterator<C> each = calls.iterator(); each.hasNext(); ) {
            C call = each.next();
            if (call.deadlineNanos() - now <= 0) {
                each.remove();
                fail(call, KvFailure.silence(KvErrorCode.DEADLINE_EXCEEDED, "", wereSent));
            } else {
                timer.by(call.deadlineNanos());
            }
        }
    }

    private void fail(C call, KvFailure failure) {
        call.setFailure(failure);
        callbacks.add(call);
    }
}
