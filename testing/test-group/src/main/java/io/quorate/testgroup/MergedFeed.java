package io.quorate.testgroup;

import io.quorate.api.Bytes;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.Replica;
import io.quorate.support.SerialSubscription;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One subscription to the group's feed. It follows all reachable replicas, and takes each event from the first that has
 * it, so no fault of a replica interrupts it. It ends if all of them refuse its place. Thread-safe.
 *
 * <p>Invariant: each source has begun at or before {@link #place}, and skips nothing. So neither does this feed.
 */
final class MergedFeed extends SerialSubscription<FeedEvent<Bytes, Bytes>> {

    private static final Logger LOG = LoggerFactory.getLogger(MergedFeed.class);

    private final Nodes<?, ?, ?> nodes;
    private final Consumer<MergedFeed> onEnd;
    private final Queue<FeedEvent<Bytes, Bytes>> events = new ConcurrentLinkedQueue<>();
    private final Map<Replica, Source> sources = new ConcurrentHashMap<>();

    /** The place of the last event that was queued. Guarded by this. */
    private FeedPlace place;

    MergedFeed(
            Nodes<?, ?, ?> nodes,
            FeedPlace after,
            Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber,
            Executor executor,
            Consumer<MergedFeed> onEnd) {
        super(subscriber, executor);
        this.nodes = nodes;
        this.place = after;
        this.onEnd = onEnd;
    }

    void start() {
        connect();
        wake();
    }

    /** Subscribes at each reachable replica that is no source at present. */
    synchronized void connect() {
        for (Boot<?, ?, ?> boot : nodes.reachable()) {
            Source source = new Source(boot);
            if (sources.putIfAbsent(boot.replica(), source) == null) {
                boot.replica().feed(place).subscribe(source);
            }
        }
    }

    private synchronized void onEvent(Source from, FeedEvent<Bytes, Bytes> event) {
        if (from.isCancelled) {
            return;
        }
        if (place.equals(FeedPlace.NOW) || event.place().isAfter(place)) {
            boolean wasNow = place.equals(FeedPlace.NOW);
            place = event.place();
            events.add(event);
            if (wasNow) {
                // Each source has another "now", so all begin again at this one.
                sources.values().forEach(Source::cancel);
                sources.clear();
                connect();
            }
            onNews();
        }
    }

    private synchronized void onSourceEnded(Source ended, Throwable failure) {
        if (ended.isCancelled) {
            return;
        }
        Boot<?, ?, ?> boot = ended.boot;
        sources.remove(boot.replica());
        if (!boot.isRunning()) {
            // A replica that has refused an earlier place may hold this one.
            connect();
        } else if (nodes.reachable().stream().noneMatch(other -> sources.containsKey(other.replica()))) {
            endAfterItems(failure);
        }
    }

    @Override
    protected @Nullable FeedEvent<Bytes, Bytes> next() {
        return events.poll();
    }

    @Override
    protected void onEnd() {
        onEnd.accept(this);
        sources.values().forEach(Source::cancel);
    }

    @Override
    protected void onThrown(Throwable thrown) {
        LOG.error("a subscriber of the feed has thrown, so its subscription is cancelled", thrown);
    }

    /** The subscription at one replica. */
    private final class Source implements Flow.Subscriber<FeedEvent<Bytes, Bytes>> {
        private final Boot<?, ?, ?> boot;
        private volatile Flow.@Nullable Subscription subscription;
        private volatile boolean isCancelled;

        Source(Boot<?, ?, ?> boot) {
            this.boot = boot;
        }

        void cancel() {
            isCancelled = true;
            Flow.Subscription given = subscription;
            if (given != null) {
                given.cancel();
            }
        }

        @Override
        public void onSubscribe(Flow.Subscription given) {
            subscription = given;
            if (hasEnded() || isCancelled) {
                given.cancel();
            } else {
                given.request(Long.MAX_VALUE);
            }
        }

        @Override
        public void onNext(FeedEvent<Bytes, Bytes> event) {
            onEvent(this, event);
        }

        @Override
        public void onError(Throwable failure) {
            onSourceEnded(this, failure);
        }

        @Override
        public void onComplete() {
            throw new IllegalStateException("a replica's feed never completes");
        }
    }
}
