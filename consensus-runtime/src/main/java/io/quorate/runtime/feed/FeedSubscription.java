package io.quorate.runtime.feed;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.api.ReadResult;
import io.quorate.api.ReplicaRuntime;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One reader of a feed, by the rules of Reactive Streams. Thread-safe.
 *
 * <p>Invariant: at most one {@link #drain} is queued or runs, and only it calls the subscriber.
 */
final class FeedSubscription implements Flow.Subscription {
    private static final Logger LOG = LoggerFactory.getLogger(FeedSubscription.class);

    private final FeedRing ring;
    private final ReplicaRuntime.Positions positions;
    private final Executor executor;
    private final Consumer<FeedSubscription> onEnd;

    /** The calls of {@link #wake} that no drain has seen yet. */
    private final AtomicInteger wakes = new AtomicInteger();

    private final AtomicLong demand = new AtomicLong();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** Null once the subscription has ended. */
    private volatile Flow.@Nullable Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber;

    /** Null until the first place is known to be of this group. Then only the drain writes it. */
    private volatile @Nullable Entry place;

    /** Whether the subscriber has got this subscription. Drain only. */
    private boolean isAnnounced;

    FeedSubscription(
            FeedRing ring,
            ReplicaRuntime.Positions positions,
            Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber,
            Executor executor,
            Consumer<FeedSubscription> onEnd) {
        this.ring = ring;
        this.positions = positions;
        this.subscriber = subscriber;
        this.executor = executor;
        this.onEnd = onEnd;
    }

    void start(FeedPlace after) {
        checkHistory(after);
        wake();
    }

    /** A replica that has yet to learn its history keeps the reader waiting, like one that lags. */
    private void checkHistory(FeedPlace after) {
        positions
                .await(new Position(after.position().history(), 0))
                .thenAccept(
                        result -> {
                            if (!(result instanceof ReadResult.Refused refused)) {
                                place = Entry.at(after);
                                wake();
                            } else if (!(refused.error() instanceof ConsensusError.Timeout)) {
                                end(refused.error().asException());
                            } else if (subscriber != null) {
                                checkHistory(after);
                            }
                        });
    }

    @Override
    public void request(long count) {
        if (count <= 0) {
            end(new IllegalArgumentException("a request must be positive (rule 3.9): " + count));
            return;
        }
        demand.accumulateAndGet(count, (old, more) -> old + more < 0 ? Long.MAX_VALUE : old + more);
        wake();
    }

    @Override
    public void cancel() {
        subscriber = null;
        onEnd.accept(this);
    }

    /** Ends the subscription with an error, which needs no demand. */
    void end(Throwable error) {
        failure.compareAndSet(null, error);
        wake();
    }

    /** Called when the ring has changed. */
    void onNews() {
        if (demand.get() > 0) {
            wake();
        }
    }

    private void wake() {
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
            LOG.error("a subscriber of the feed has thrown, so its subscription is cancelled", e);
        }
    }

    /** Gives the subscriber its next signal; returns false if there is none now. */
    private boolean signalNext() {
        Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> target = subscriber;
        if (target == null) {
            return false;
        }
        if (!isAnnounced) {
            isAnnounced = true;
            target.onSubscribe(this);
            return true;
        }
        Entry next = failure.get() == null && demand.get() > 0 ? next() : null;
        if (next != null) {
            place = next.withoutEvent();
            demand.decrementAndGet();
            target.onNext(next.toEvent(positions::at));
            return true;
        }
        Throwable error = failure.get();
        if (error != null) {
            cancel();
            target.onError(error);
        }
        return false;
    }

    private @Nullable Entry next() {
        Entry after = place;
        try {
            return after == null ? null : ring.next(after, positions::at);
        } catch (PlaceGoneException e) {
            failure.compareAndSet(null, e);
            return null;
        }
    }
}
