package io.quorate.runtime.feed;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.FeedStatus;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.api.ReadResult;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.feed.SegmentReader.Cursor;
import io.quorate.runtime.feed.SegmentReader.Page;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.support.SerialSubscription;
import io.quorate.support.session.CallerFailure;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One reader of a feed. It reads the heap, and for older events one page of the disk at a time. Thread-safe. */
final class FeedSubscription extends SerialSubscription<FeedEvent<Bytes, Bytes>> {

    private static final Logger LOG = LoggerFactory.getLogger(FeedSubscription.class);

    private final Feed feed;
    private final ReplicaPositions positions;

    /** Null for a reader in this process. */
    private final @Nullable String remoteName;

    /** Null until the first place is known to be of this group. Then only {@link #next} writes it. */
    private volatile @Nullable Entry place;

    /** Whether the reader has yet to hear which place {@link FeedPlace#NOW} is. */
    private volatile boolean owesPlace;

    /** What the disk has answered, until {@link #next} takes it. */
    private volatile @Nullable Page arrived;

    /** Null for a reader that never yields to commands, as when the replica closes. */
    private volatile ReaderPace.@Nullable Account account;

    // Only next() uses the following fields.
    private Iterator<Entry> page = Collections.emptyIterator();
    private Cursor cursor = Cursor.NONE;
    private boolean isReading;

    FeedSubscription(
            Feed feed,
            @Nullable ReaderPace pace,
            ReplicaPositions positions,
            Flow.Subscriber<? super FeedEvent<Bytes, Bytes>> subscriber,
            Executor executor,
            @Nullable String remoteName) {
        super(subscriber, executor);
        this.feed = feed;
        this.account = pace == null ? null : pace.open(this::onNews);
        this.positions = positions;
        this.remoteName = remoteName;
    }

    /** @param isKept false if more than events lies after this place */
    void start(FeedPlace after, boolean isKept) {
        checkHistory(after.position().history(), () -> {
            if (isKept) {
                place = Entry.at(after);
                wake();
            } else {
                feed.opened().thenRun(() -> end(new PlaceGoneException(after, oldest())));
            }
        });
        wake();
    }

    /** Begins at the position of a linearizable read. */
    void startAt(CompletionStage<ReadResult> read) {
        read.thenAccept(result -> {
            switch (result) {
                case ReadResult.Refused refused -> end(refused.error().asException());
                case ReadResult.Ready ready ->
                    checkHistory(0, () -> {
                        owesPlace = true;
                        place = Entry.after(ready.position());
                        wake();
                    });
            }
        });
        wake();
    }

    /** A replica that has yet to learn its history keeps the reader waiting, like one that lags. */
    private void checkHistory(long history, Runnable begin) {
        positions.await(new Position(history, 0)).thenAccept(result -> {
            if (!(result instanceof ReadResult.Refused refused)) {
                begin.run();
            } else if (!(refused.error() instanceof ConsensusError.Timeout)) {
                end(refused.error().asException());
            } else if (!hasEnded()) {
                checkHistory(history, begin);
            }
        });
    }

    private FeedPlace oldest() {
        return feed.oldest().place(positions::at);
    }

    /** Ends the subscription after the events that need no disk. */
    void endAfterHeap(Throwable error) {
        account = null;
        endAfterItems(error);
    }

    @Override
    protected @Nullable FeedEvent<Bytes, Bytes> next() {
        ReaderPace.Account paced = account;
        if (paced != null && paced.isPaused()) {
            return null;
        }
        Entry after = place;
        Entry next = after == null || owesPlace ? after : nextAfter(after);
        if (next == null) {
            return null;
        }
        if (paced != null) {
            paced.charge(next);
        }
        owesPlace = false;
        place = next.withoutEvent();
        return next.toEvent(positions::at);
    }

    private @Nullable Entry nextAfter(Entry after) {
        Page read = arrived;
        if (read != null) {
            arrived = null;
            isReading = false;
            page = read.entries().iterator();
            cursor = read.cursor();
        }
        if (page.hasNext()) {
            return page.next();
        }
        if (isReading) {
            return null;
        }
        page = Collections.emptyIterator();
        Entry next = feed.ring().next(after);
        if (next != null && !next.isAfter(after)) {
            readDisk(after);
            return null;
        }
        return next;
    }

    /** A remote reader does not wait for the peers, since it can go to them itself, or come again. */
    private void readDisk(Entry after) {
        isReading = true;
        feed.read(after, cursor, remoteName == null).whenComplete((read, failure) -> {
            if (failure != null) {
                end(FutureFailure.of(failure));
            } else if (read.entries().isEmpty()) {
                // In this order, since the gap may be filled this moment.
                boolean mayCome = remoteName != null && feed.isFetching();
                Entry oldest = feed.oldest();
                if (oldest.isAfter(after)) {
                    end(
                            mayCome
                                    ? CallerFailure.refused(
                                            CallerFailure.Code.UNAVAILABLE,
                                            "the replica is still fetching the feed from its peers")
                                    : new PlaceGoneException(after.place(positions::at), oldest.place(positions::at)));
                    return;
                }
            }
            arrived = read;
            wake();
        });
    }

    /** Empty while the reader has no place. */
    Optional<FeedStatus.Reader> status(long applied) {
        return Optional.ofNullable(place)
                .map(at -> new FeedStatus.Reader(
                        remoteName == null ? "local" : remoteName, Math.max(0, applied - at.index())));
    }

    @Override
    protected void onEnd() {
        feed.forget(this);
    }

    @Override
    protected void onThrown(Throwable thrown) {
        LOG.error("a subscriber of the feed has thrown, so its subscription is cancelled", thrown);
    }
}
