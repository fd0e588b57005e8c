package io.quorate.server.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.HeldVersion;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvEntry;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.RangeReply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A scan: streams a range of keys at one version. It reads the next part whenever the client has capacity for it, and
 * keeps only that part in memory. From the second part on, it pins (holds) the version, so that the store keeps it
 * readable. After the {@link HoldDeadline}, it continues only as long as the version is still in the history.
 *
 * <p>Invariant: one part is read at a time, and each begins after the last one.
 */
final class RangeStream implements KvStream {

    private static final int PART_ENTRIES_MAX = 1_000;

    /**
     * The read mode for all parts of the range but the first. This node has already applied the scanned version by
     * then, so it can read locally, without a read index.
     */
    private static final ReadMode ALREADY_APPLIED = new ReadMode.Stale(Duration.ofDays(365));

    private final KvDatabase database;
    private final KvSink<RangeReply> sink;
    private final Failures failures;
    private final RangeQuery query;
    private final HoldDeadline deadline;
    private final Executor readers;
    private ReadMode mode;

    /** The part of the range that was not sent yet. */
    private KeyRange rest;

    private int offset;
    private long left;
    private OptionalLong version;
    private boolean reading;
    private @Nullable HeldVersion held;
    private boolean wasHeld;

    /** Completes when it is time for {@link #checkHold}. */
    private CompletableFuture<Void> nextCheck = new CompletableFuture<>();

    private boolean ended;

    /**
     * Creates a stream. It begins with the first {@link #wake}.
     *
     * @param limit the most entries to send
     * @param version the version to read; absent for the current one, as fresh as {@code mode} requires
     * @param readers pins the version, which may wait for the store
     */
    RangeStream(
            KvDatabase database,
            RangeQuery query,
            long limit,
            OptionalLong version,
            ReadMode mode,
            KvSink<RangeReply> sink,
            Failures failures,
            HoldDeadline deadline,
            Executor readers) {
        this.database = database;
        this.readers = readers;
        this.query = query;
        this.mode = mode;
        this.sink = sink;
        this.failures = failures;
        this.deadline = deadline;
        this.rest = query.range();
        this.offset = query.offset();
        this.left = limit;
        this.version = version;
    }

    /** Reads the next part, if the client has capacity and no read is in progress. */
    @Override
    public void wake() {
        synchronized (this) {
            if (ended || reading || !sink.hasRoom()) {
                return;
            }
            reading = true;
        }
        if (version.isPresent()) {
            read(version.getAsLong());
        } else {
            database.readVersion(mode).whenComplete((now, failure) -> {
                if (failure == null) {
                    begin(now);
                } else {
                    fail(failure);
                }
            });
        }
    }

    private void begin(long now) {
        synchronized (this) {
            version = OptionalLong.of(now);
            mode = ALREADY_APPLIED;
        }
        read(now);
    }

    private void read(long at) {
        RangeQuery part;
        ReadMode fresh;
        HeldVersion source;
        synchronized (this) {
            fresh = mode;
            source = held;
            part = new RangeQuery(
                    query.columnFamily(),
                    rest.begin(),
                    rest.end(),
                    offset,
                    (int) Math.min(left, PART_ENTRIES_MAX),
                    query.reverse(),
                    query.keysOnly());
        }
        CompletableFuture<RangeResult> result;
        try {
            result = (source == null ? database.snapshotRange(part, at, fresh) : source.range(part))
                    .toCompletableFuture();
        } catch (RuntimeException e) {
            fail(e);
            return;
        }
        result.whenComplete((read, failure) -> {
            if (failure != null && source != null) {
                readWithoutHold();
            } else {
                send(at, read, failure);
            }
        });
    }

    /**
     * Retries a failed read, this time without the view that pins the scanned version. The read has failed because that
     * view was released, or the store's state was replaced.
     */
    private void readWithoutHold() {
        release();
        synchronized (this) {
            reading = false;
        }
        wake();
    }

    private void send(long at, @Nullable RangeResult read, @Nullable Throwable failure) {
        if (failure != null || read == null) {
            fail(failure == null ? new IllegalStateException("nothing was read") : failure);
            return;
        }
        boolean hasMore;
        boolean mustHold;
        synchronized (this) {
            reading = false;
            if (ended) {
                return;
            }
            advance(read);
            deadline.partSent();
            sink.send(DatabaseService.entries(read).toBuilder().setVersion(at).build());
            if (!read.hasMore() || left == 0) {
                end();
                sink.end();
            }
            hasMore = !ended;
            mustHold = hasMore && !wasHeld;
            if (mustHold) {
                wasHeld = true;
                reading = true;
            }
        }
        if (mustHold) {
            CompletableFuture.supplyAsync(() -> database.hold(at), readers)
                    .exceptionally(unpinned -> Optional.empty())
                    .thenAccept(this::onHeld);
        } else if (hasMore) {
            wake();
        }
    }

    /**
     * The version is pinned only after the first part: a short range needs no pin, and by then this node has applied
     * the version. Without a pin the scan goes on, and the next read reports a lasting error.
     */
    private void onHeld(Optional<HeldVersion> pinned) {
        synchronized (this) {
            held = pinned.orElse(null);
            reading = false;
            checkHold();
        }
        wake();
    }

    /**
     * Stops pinning the scanned version if the scan has ended or its deadline has passed; otherwise schedules the next
     * check.
     */
    synchronized void checkHold() {
        long nanos = deadline.nanosLeft();
        if (ended || nanos <= 0) {
            release();
        } else if (held != null) {
            nextCheck = deadline.after(nanos);
            nextCheck.thenRun(this::checkHold);
        }
    }

    /** Stops pinning the version that this scan reads. The rest of the range is then read from the store's history. */
    private synchronized void release() {
        if (held != null) {
            held.close();
            held = null;
        }
    }

    private void end() {
        ended = true;
        nextCheck.complete(null);
    }

    private void advance(RangeResult read) {
        mode = ALREADY_APPLIED;
        offset = 0;
        List<KvEntry> entries = read.entries();
        left -= entries.size();
        if (!entries.isEmpty()) {
            Bytes last = entries.get(entries.size() - 1).key();
            rest = query.reverse()
                    ? new KeyRange(rest.columnFamily(), rest.begin(), Optional.of(last))
                    : new KeyRange(rest.columnFamily(), KeyRange.after(last), rest.end());
        }
    }

    private synchronized void fail(Throwable failure) {
        if (!ended) {
            end();
            sink.fail(failures.of(failure));
        }
    }

    @Override
    public synchronized void cancel() {
        end();
    }
}
