package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The readers of one group's feed in a simulated world. Each resumes at a place that any reader has reached, at
 * whichever replica, and some are slow. One whose place is gone reads the state, and follows from there. Internal.
 *
 * @param <K> how far a reader is in what the group has applied, as the world counts it
 * @hidden
 */
public final class FeedReaders<K> {
    private static final int BOOKMARKS_MAX = 32;
    private static final int DEMAND_MAX = 8;
    private static final double SLOW_SHARE = 0.1;
    private static final long SLOW_NANOS = 300_000_000;

    /**
     * Compares a feed with what the group has applied, and fails the world if they differ. Internal.
     *
     * @hidden
     */
    public interface Check<K> {
        /** Checks the event that follows {@code reached}, and returns how far that leads. */
        K onEvent(K reached, FeedEvent<Bytes, Bytes> event);

        /** Checks that a query has seen exactly its position, and returns how far that is. */
        K onState(Positioned<K> state);
    }

    private record Bookmark<K>(String place, K reached) {}

    private final K start;
    private final Check<K> check;
    private final Consumer<String> counts;
    private final List<Bookmark<K>> bookmarks = new ArrayList<>();

    /**
     * @param start where a reader is before the first event
     * @param counts gets a name for each thing that happens
     */
    public FeedReaders(Check<K> check, K start, Consumer<String> counts) {
        this.start = start;
        this.check = check;
        this.counts = counts;
        bookmarks.add(new Bookmark<>(FeedPlace.START.toString(), start));
    }

    /**
     * Starts a reader at a replica.
     *
     * @param query says how far the replica's state is
     */
    public Reader follow(SimHost host, ReplicaSessions sessions, Supplier<K> query, SimRandom random) {
        Reader reader = new Reader(host, sessions, query, random);
        reader.subscribe(bookmarks.get(random.below(bookmarks.size())));
        return reader;
    }

    /** Starts a reader before the first event, which fails the world if a place is gone. */
    Reader requireWhole(SimHost host, ReplicaSessions sessions, Supplier<K> query, SimRandom random) {
        Reader reader = new Reader(host, sessions, query, random);
        reader.needsAll = true;
        reader.subscribe(new Bookmark<>(FeedPlace.START.toString(), start));
        counts.accept("whole feeds");
        return reader;
    }

    /**
     * One reader at one replica. Internal.
     *
     * @hidden
     */
    public final class Reader implements Flow.Subscriber<FeedEvent<Bytes, Bytes>> {
        private final SimHost host;
        private final ReplicaSessions sessions;
        private final Supplier<K> query;
        private final SimRandom random;
        private Bookmark<K> last = bookmarks.get(0);
        private Flow.@Nullable Subscription subscription;
        private long demand;
        private boolean isCancelled;
        private boolean hasFailed;
        private boolean needsAll;

        private Reader(SimHost host, ReplicaSessions sessions, Supplier<K> query, SimRandom random) {
            this.host = host;
            this.sessions = sessions;
            this.query = query;
            this.random = random;
        }

        private void subscribe(Bookmark<K> from) {
            last = from;
            demand = 0;
            sessions.subscribe(FeedPlace.parse(from.place), this, task -> host.after(0, task));
        }

        @Override
        public void onSubscribe(Flow.Subscription given) {
            subscription = given;
            if (isCancelled) {
                given.cancel();
            } else {
                request(given);
            }
        }

        private void request(Flow.Subscription from) {
            if (from.equals(subscription)) {
                long more = random.between(1, DEMAND_MAX);
                demand += more;
                from.request(more);
            }
        }

        @Override
        public void onNext(FeedEvent<Bytes, Bytes> event) {
            Flow.Subscription current = subscription;
            if (current == null || isCancelled || demand-- == 0) {
                host.fail("node " + host.id() + " sends an event that was not requested");
                return;
            }
            counts.accept(event.place().timers() > 0 ? "places among timers" : "feed events");
            last = new Bookmark<>(event.place().toString(), check.onEvent(last.reached, event));
            bookmarks.add(last);
            if (bookmarks.size() > BOOKMARKS_MAX) {
                bookmarks.remove(random.below(BOOKMARKS_MAX));
            }
            if (demand == 0 && !host.haveFaultsStopped() && random.chance(SLOW_SHARE)) {
                host.after(random.exponential(SLOW_NANOS), () -> request(current));
            } else if (demand == 0) {
                request(current);
            }
        }

        @Override
        public void onError(Throwable error) {
            subscription = null;
            if (error instanceof PlaceGoneException gone) {
                counts.accept("places gone");
                if (needsAll) {
                    host.fail("node " + host.id() + " has lost events for good: " + gone);
                }
                if (!gone.oldest().isAfter(FeedPlace.parse(last.place))) {
                    host.fail("node " + host.id() + " has lost a place that it holds: " + gone);
                }
                sessions.positions().query(query, Runnable::run).thenAccept(this::resumeAt);
            } else if (error instanceof ConsensusException known
                    && !(known.error() instanceof ConsensusError.Mismatch)) {
                hasFailed = true;
            } else {
                host.fail("the feed at node " + host.id() + " fails with " + error);
            }
        }

        private void resumeAt(Positioned<K> state) {
            subscribe(new Bookmark<>(state.position().toString(), check.onState(state)));
        }

        @Override
        public void onComplete() {
            host.fail("the feed at node " + host.id() + " completes");
        }

        public void cancel() {
            isCancelled = true;
            if (subscription != null) {
                subscription.cancel();
            }
        }

        /** Whether the replica has ended the feed, as when it stops. */
        public boolean hasFailed() {
            return hasFailed;
        }

        /** Whether the reader has got all events up to a position. */
        public boolean hasPassed(Position position) {
            return !FeedPlace.after(position).isAfter(FeedPlace.parse(last.place));
        }
    }
}
