package io.quorate.runtime.feed;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.api.ReadResult;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.support.SerialSubscription;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One reader of a feed. Thread-safe. */
final class FeedSubscription extends SerialSubscription<FeedEvent<Bytes, Bytes>> {

    private static final Logger LOG = LoggerFactory.getLogger(FeedSubscription.class);

    private final FeedRing ring;
    private final ReplicaPositions positions;

    private final Consumer<FeedSubscription> onEnd;

    /** Null until the first place is known to be of this group. Then only {@link #next} writes it. */
    private volatile @Nullable Entry place;

    FeedSubscription(
            FeedRing ring,
            ReplicaPositions positions,
            Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber,
            Executor executor,
            Consumer<FeedSubscription> onEnd) {
        super(subscriber, executor);
        this.ring = ring;
        this.positions = positions;

        this.onEnd = onEnd;
    }

    /** @param isKept false if more than events lies after this place */
    void start(FeedPlace after, boolean isKept) {
        checkHistory(after, isKept);
        wake();
    }

    /** A replica that has yet to learn its history keeps the reader waiting, like one that lags. */
    private void checkHistory(FeedPlace after, boolean isKept) {
        positions.await(new Position(after.position().history(), 0)).thenAccept(result -> {
            if (!(result instanceof ReadResult.Refused refused)) {
                if (isKept) {
                    place = Entry.at(after);
                    wake();
                } else {
                    end(new PlaceGoneException(after, ring.floor().place(positions::at)));
                }
            } else if (!(refused.error() instanceof ConsensusError.Timeout)) {
                end(refused.error().asException());
            } else if (!hasEnded()) {
                checkHistory(after, isKept);
            }
        });
    }

    @Override
    protected @Nullable FeedEvent<Bytes, Bytes> next() {
        Entry after = place;
        try {
            Entry next = after == null ? null : ring.next(after, positions::at);
            if (next == null) {
                return null;
            }
            place = next.withoutEvent();
            return next.toEvent(positions::at);
        } catch (PlaceGoneException e) {
            end(e);
            return null;
        }
    }

    @Override
    protected void onEnd() {
        onEnd.accept(this);
    }

    @Override
    protected void onThrown(Throwable thrown) {
        LOG.error("a subscriber of the feed has thrown, so its subscription is cancelled", thrown);
    }
}
