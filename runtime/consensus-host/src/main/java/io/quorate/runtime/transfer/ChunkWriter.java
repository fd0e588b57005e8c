package io.quorate.runtime.transfer;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the chunks of a snapshot that is being received, and publishes it. It continues behind the bytes of an earlier
 * attempt. All work on the disk goes through a {@link Lane}.
 */
public final class ChunkWriter {

    private static final Logger LOG = LoggerFactory.getLogger(ChunkWriter.class);

    /** Work on the disk. */
    public interface Task {
        void run() throws IOException;
    }

    /** Runs tasks in order: at once, or on another thread, whose owner then handles failures. */
    public interface Lane {
        void run(Task task) throws IOException;
    }

    private final SnapshotStore store;
    private final SnapshotInfo snapshot;
    private final Lane lane;
    private final AtomicLong unwrittenBytes = new AtomicLong();
    private volatile SnapshotStore.@Nullable Draft draft;
    private volatile long resumedBytes = -1;
    private volatile boolean isPublished;
    private final AtomicBoolean isAwaited = new AtomicBoolean();

    public ChunkWriter(SnapshotStore store, SnapshotInfo snapshot, Lane lane) {
        this.store = store;
        this.snapshot = snapshot;
        this.lane = lane;
    }

    SnapshotInfo snapshot() {
        return snapshot;
    }

    /** How many bytes the store had at the start; -1 until that is known. */
    long resumedBytes() {
        return resumedBytes;
    }

    long unwrittenBytes() {
        return unwrittenBytes.get();
    }

    boolean isPublished() {
        return isPublished;
    }

    /** Makes the next {@link #isAwaited} true. */
    void await() {
        isAwaited.set(true);
    }

    /** Whether the fetcher has waited for the task that has just run. Call it once after each. */
    public boolean isAwaited() {
        return isAwaited.getAndSet(false);
    }

    void open() throws IOException {
        lane.run(() -> {
            draft = store.receive(snapshot);
            long size = draft().size();
            check(
                    size <= snapshot.size(),
                    "a transfer resumes after byte %d of a snapshot of %d bytes",
                    size,
                    snapshot.size());
            resumedBytes = size;
            await();
        });
    }

    private SnapshotStore.Draft draft() {
        return Objects.requireNonNull(draft);
    }

    void write(long offset, Bytes bytes) throws IOException {
        unwrittenBytes.addAndGet(bytes.size());
        lane.run(() -> {
            unwrittenBytes.addAndGet(-bytes.size());
            bytes.writeTo(draft().out());
            check(
                    draft().size() == offset + bytes.size(),
                    "a chunk that ends at byte %d was written, but the snapshot has %d bytes",
                    offset + bytes.size(),
                    draft().size());
        });
    }

    /**
     * Makes the received snapshot the stored one, or discards it if a newer snapshot is stored. Replacing the newer one
     * would leave a gap, since the log may already be released up to it.
     */
    void publish() throws IOException {
        lane.run(() -> {
            if (storedPosition() > snapshot.position()) {
                draft().discard();
            } else {
                draft().publish();
            }
            close();
            check(
                    storedPosition() >= snapshot.position(),
                    "a snapshot at position %d was fetched, but the stored one is at %d",
                    snapshot.position(),
                    storedPosition());
            isPublished = true;
            await();
        });
    }

    private long storedPosition() {
        return store.current().map(SnapshotInfo::position).orElse(0L);
    }

    /**
     * Closes the file on the calling thread, so call it on the lane, or after the lane has stopped. A failure only
     * loses the chance to resume the transfer.
     */
    public void close() {
        SnapshotStore.Draft open = draft;
        draft = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (UncheckedIOException e) {
            LOG.warn("the received part of a snapshot cannot be kept: {}", e.getMessage());
        }
    }
}
