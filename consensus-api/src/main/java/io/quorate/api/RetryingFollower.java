package io.quorate.api;

import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Gives a feed to a handler, and subscribes again at its place after a failure that may pass.
 *
 * <p>Invariant: at most one subscription is live, and the handler runs under this object's lock.
 */
final class RetryingFollower<C, R> implements FeedFollower {
    private static final System.Logger LOG = System.getLogger(FeedFollower.class.getName());
    private static final long PAUSE_MILLIS_MIN = 50;
    private static final long PAUSE_MILLIS_MAX = 3_000;
    private static final int LOGGED_EVERY = 20;

    private final Function<FeedPlace, Flow.Publisher<FeedEvent<C, R>>> feed;
    private final FeedHandler<C, R> handler;
    private final CompletableFuture<FeedPlace> started = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile FeedPlace place;
    private volatile boolean isClosed;
    private volatile Flow.@Nullable Subscription subscription;

    /** The first event of {@link FeedPlace#NOW} until it is handled, since no later subscription has it. */
    private volatile @Nullable FeedEvent<C, R> first;

    /** The attempts that have failed since the last event. Guarded by this. */
    private int failures;

    RetryingFollower(
            Function<FeedPlace, Flow.Publisher<FeedEvent<C, R>>> feed, FeedPlace after, FeedHandler<C, R> handler) {
        this.feed = feed;
        this.place = Objects.requireNonNull(after, "after");
        this.handler = Objects.requireNonNull(handler, "handler");
    }

    FeedFollower start() {
        if (!place.equals(FeedPlace.NOW)) {
            started.complete(place);
        }
        feed.apply(place).subscribe(new Attempt());
        return this;
    }

    /**
     * Subscribes anew, which also tells if the replica has stopped. A failure first causes a pause on the subscriber's
     * thread, during which the old subscription keeps the reader and its lag in the status.
     */
    private void retry(@Nullable Throwable failure) {
        try {
            try {
                if (failure != null) {
                    pause(failure);
                }
            } finally {
                Objects.requireNonNull(subscription).cancel();
            }
            if (!isClosed) {
                feed.apply(first == null ? place : FeedPlace.NOW).subscribe(new Attempt());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            fail(new ConsensusException(new ConsensusError.Closed(), e));
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private synchronized void pause(Throwable failure) throws InterruptedException {
        if (failures % LOGGED_EVERY == 0) {
            LOG.log(Level.WARNING, "the feed is stuck after " + place + ", and is tried again", failure);
        }
        long millis = Math.min(PAUSE_MILLIS_MAX, PAUSE_MILLIS_MIN << Math.min(failures++, 10));
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (!isClosed && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
    }

    private void fail(Throwable failure) {
        if (!isClosed) {
            if (!(failure instanceof ConsensusException known && known.error() instanceof ConsensusError.Closed)) {
                LOG.log(Level.ERROR, "the feed is not followed beyond " + place, failure);
            }
            started.completeExceptionally(failure);
            ended.completeExceptionally(failure);
        }
    }

    @Override
    public FeedPlace place() {
        return place;
    }

    @Override
    public CompletionStage<FeedPlace> started() {
        return started.copy();
    }

    @Override
    public CompletionStage<Void> ended() {
        return ended.copy();
    }

    @Override
    public void close() {
        isClosed = true;
        Flow.Subscription live;
        synchronized (this) {
            live = subscription;
            notifyAll();
        }
        if (live != null) {
            live.cancel();
        }
        started.completeExceptionally(new ConsensusError.Closed().asException());
        ended.complete(null);
    }

    private final class Attempt implements Flow.Subscriber<FeedEvent<C, R>> {
        @Override
        public void onSubscribe(Flow.Subscription given) {
            subscription = given;
            if (isClosed) {
                given.cancel();
            } else {
                given.request(1);
            }
        }

        @Override
        public void onNext(FeedEvent<C, R> given) {
            Flow.Subscription live = Objects.requireNonNull(subscription);
            if (place.equals(FeedPlace.NOW)) {
                // A retry must not begin at a later "now".
                first = given;
                place = given.place();
                started.complete(place);
            }
            FeedEvent<C, R> event = Objects.requireNonNullElse(first, given);
            try {
                synchronized (RetryingFollower.this) {
                    if (isClosed) {
                        return;
                    }
                    handler.onEvent(event);
                    first = null;
                    place = event.place();
                    failures = 0;
                }
                if (place.equals(given.place())) {
                    live.request(1);
                } else {
                    retry(null);
                }
            } catch (Exception e) {
                retry(e);
            } catch (Error e) {
                live.cancel();
                fail(e);
            }
        }

        @Override
        public void onError(Throwable failure) {
            if (failure instanceof ConsensusException known
                    && (known.error() instanceof ConsensusError.Timeout
                            || known.error() instanceof ConsensusError.Overloaded
                            || known.error() instanceof ConsensusError.NoQuorum
                            || known.error() instanceof ConsensusError.LeadershipLost
                            || known.error() instanceof ConsensusError.NotLeader)) {
                retry(failure);
            } else {
                fail(failure);
            }
        }

        @Override
        public void onComplete() {
            close();
        }
    }
}
