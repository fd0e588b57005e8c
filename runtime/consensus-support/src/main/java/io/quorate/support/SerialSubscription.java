package io.quorate.support;

import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Hands the items of a subclass to a subscriber, by the rules of Reactive Streams. It never completes. Thread-safe.
 * Internal.
 *
 * <p>Invariant: at most one {@link #drain} is queued or runs, and only it calls the subscriber.
 *
 * @param <T> an item
 * @hidden
 */
public abstract class SerialSubscription<T> implements Flow.Subscription {

    private final Executor executor;

    /** The calls of {@link #wake} that no drain has seen yet. */
    private final AtomicInteger wakes = new AtomicInteger();

    private final AtomicLong demand = new AtomicLong();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** The error that follows the items which can be handed out at once. */
    private volatile @Nullable Throwable ending;

    /** Null once the subscription has ended. */
    private volatile Flow.@Nullable Subscriber<? super T> subscriber;

    /** Whether the subscriber has got this subscription. Drain only. */
    private boolean isAnnounced;

    /**
     * The subscriber gets the subscription after the first {@link #wake}.
     *
     * @param executor runs the subscriber's code
     */
    protected SerialSubscription(Flow.Subscriber<? super T> subscriber, Executor executor) {
        this.subscriber = subscriber;
        this.executor = executor;
    }

    /** Takes the next item, on the executor; null if there is none now. It may call {@link #end}. */
    protected abstract @Nullable T next();

    /** Called when the subscription has ended, perhaps more than once. */
    protected abstract void onEnd();

    /** Reports what the subscriber has thrown, for which the subscription was cancelled. */
    protected abstract void onThrown(Throwable thrown);

    @Override
    public final void request(long count) {
        if (count <= 0) {
            end(new IllegalArgumentException("a request must be positive (rule 3.9): " + count));
            return;
        }
        demand.accumulateAndGet(count, (old, more) -> old + more < 0 ? Long.MAX_VALUE : old + more);
        wake();
    }

    @Override
    public final void cancel() {
        subscriber = null;
        onEnd();
    }

    /** Ends the subscription with an error, which needs no demand. */
    public final void end(Throwable error) {
        failure.compareAndSet(null, error);
        wake();
    }

    /** As {@link #end}, but only once there is no next item, or no demand for it. */
    public final void endAfterItems(Throwable error) {
        if (ending == null) {
            ending = error;
        }
        wake();
    }

    /** Called when there may be a next item. */
    public final void onNews() {
        if (demand.get() > 0) {
            wake();
        }
    }

    protected final boolean hasEnded() {
        return subscriber == null;
    }

    protected final void wake() {
        // A subscriber may block for days, so the count must not grow meanwhile.
        if (subscriber != null && wakes.getAndUpdate(count -> Math.min(2, count + 1)) == 0) {
            executor.execute(this::drain);
        }
    }

    private void drain() {
        try {
            do {
                wakes.set(1);
                while (signalNext()) {}
            } while (!wakes.compareAndSet(1, 0));
        } catch (Throwable e) {
            cancel();
            onThrown(e);
        }
    }

    /** Gives the subscriber its next signal; returns false if there is none now. */
    private boolean signalNext() {
        Flow.Subscriber<? super T> target = subscriber;
        if (target == null) {
            return false;
        }
        if (!isAnnounced) {
            isAnnounced = true;
            target.onSubscribe(this);
            return true;
        }
        // Read first, since the last items may arrive just before it.
        Throwable last = ending;
        T next = failure.get() == null && demand.get() > 0 ? next() : null;
        if (next != null) {
            demand.decrementAndGet();
            target.onNext(next);
            return true;
        }
        if (last != null) {
            failure.compareAndSet(null, last);
        }
        Throwable error = failure.get();
        if (error != null) {
            cancel();
            target.onError(error);
        }
        return false;
    }
}
