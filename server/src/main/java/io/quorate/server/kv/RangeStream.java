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
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A long range, read at one version. It reads one part whenever its client has room for it, and
 * keeps only that part in memory. It holds the version from the second part on. After its {@link
 * HoldDeadline}, it continues only as long as the version is kept anyway.
 *
 * <p>Invariant: one part is read at a time, and each begins after the last one.
 */
final class RangeStream implements KvStream {

    private static final int PART_ENTRIES_MAX = 1_000;

    /** For further parts: a node that has read at a version has applied it. */
    private static final ReadMode KNOWN = new ReadMode.Stale(Duration.ofDays(365));

    private final KvDatabase database;
    private final KvSink<RangeReply> sink;
    private final Failures failures;
    private final RangeQuery query;
    private final HoldDeadline deadline;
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
     * @param version absent for one as fresh as {@code mode} asks for
     */
    RangeStream(
            KvDatabase database,
            RangeQuery query,
            long limit,
            OptionalLong version,
            ReadMode mode,
            KvSink<RangeReply> sink,
            Failures failures,
            HoldDeadline deadline) {
        this.database = database;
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

    /** Called when the client may have room. */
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
            database.readVersion(mode)
                    .whenComplete(
                            (now, failure) -> {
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
            mode = KNOWN;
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
            part =
                    new RangeQuery(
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
            result =
                    (source == null ? database.snapshotRange(part, at, fresh) : source.range(part))
                            .toCompletableFuture();
        } catch (RuntimeException e) {
            fail(e);
            return;
        }
        result.whenComplete(
                (read, failure) -> {
                    if (failure != null && source != null) {
                        readWithoutHold();
                    } else {
                        send(at, read, failure);
                    }
                });
    }

    /** The version was let go during the read, or its state has ended. */
    private void readWithoutHold() {
        letGo();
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
        boolean goOn;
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
            } else if (!ended && !wasHeld) {
                hold(at);
            }
            goOn = !ended;
        }
        if (goOn) {
            wake();
        }
    }

    /** Only a long range is worth it, and this node has the version by now. */
    private void hold(long at) {
        wasHeld = true;
        try {
            held = database.hold(at).orElse(null);
        } catch (RuntimeException e) {
            // Parts are read without it, and report the error.
            held = null;
        }
        checkHold();
    }

    /** Releases the version if it is due, or else checks again at the present deadline. */
    synchronized void checkHold() {
        long nanos = deadline.nanosLeft();
        if (ended || nanos <= 0) {
            letGo();
        } else if (held != null) {
            nextCheck = new CompletableFuture<>();
            nextCheck.completeOnTimeout(null, nanos, TimeUnit.NANOSECONDS).thenRun(this::checkHold);
        }
    }

    /** Reads continue without it. */
    private synchronized void letGo() {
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
        mode = KNOWN;
        offset = 0;
        List<KvEntry> entries = read.entries();
        left -= entries.size();
        if (!entries.isEmpty()) {
            Bytes last = entries.get(entries.size() - 1).key();
            rest =
                    query.reverse()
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
