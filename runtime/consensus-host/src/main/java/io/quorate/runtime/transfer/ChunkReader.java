package io.quorate.runtime.transfer;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.internal.RateLimit;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers one peer's requests for one snapshot, in their order and within the node's rate. It holds the file, so the
 * transfer can finish even if a newer snapshot replaces that one. Thread-safe.
 */
public final class ChunkReader {

    private static final Logger LOG = LoggerFactory.getLogger(ChunkReader.class);

    /** Further requests are dropped, as a full queue of the network would drop them. */
    private static final int WAITING_MAX = 1_024;

    /** Runs tasks that may block on the disk, one at a time. */
    public interface Lane {
        /** Without a delay, the task may run on the calling thread. */
        void after(long delayNanos, Runnable task);
    }

    /** Sends a {@link SnapshotChunk}; one without bytes for a probe, or if the snapshot is gone. */
    public interface Reply {
        void send(long offset, Bytes bytes);
    }

    /**
     * How the readers of one protocol send.
     *
     * @param chunkBytes the maximum size of a chunk
     * @param plainBytes what a plain {@link ChunkRange} returns, in as many chunks as that takes
     */
    public record Setup(int chunkBytes, int plainBytes, RateLimit rate, LongSupplier clock, Lane lane) {
        public Setup {
            check(chunkBytes > 0, "a transfer cannot advance with chunks of %d bytes", chunkBytes);
        }
    }

    /** The answer to a request, which has the bytes from {@code offset} up to {@code end}. */
    private record Answer(ChunkRange range, long offset, long end, Reply reply) {}

    private final NodeId peer;
    private final SnapshotInfo snapshot;
    private final SnapshotStore.Held file;
    private final Setup setup;

    /** The first is being sent. Guarded by this. */
    private final ArrayDeque<Answer> waiting = new ArrayDeque<>();

    private volatile boolean isClosed;

    /**
     * Does not block.
     *
     * @param snapshot as {@link SnapshotStore#transferable} has returned it
     * @throws IOException if the snapshot no longer exists
     */
    public ChunkReader(NodeId peer, SnapshotStore store, SnapshotInfo snapshot, Setup setup) throws IOException {
        this(peer, snapshot, store.hold(snapshot), setup);
    }

    /** Reads a file that no store of snapshots has. */
    public ChunkReader(NodeId peer, SnapshotInfo snapshot, SnapshotStore.Held file, Setup setup) {
        this.peer = peer;
        this.snapshot = snapshot;
        this.file = file;
        this.setup = setup;
    }

    public SnapshotInfo snapshot() {
        return snapshot;
    }

    /** The offset behind the last byte that a request for this range gets. */
    public long endOf(ChunkRange range) {
        int bytes = range.isSized() ? Math.min(range.bytes(), setup.chunkBytes) : setup.plainBytes;
        return Math.min(snapshot.size(), range.offset() + bytes);
    }

    /** Queues the answer to a request, whose range starts within the snapshot or at its end. */
    public void onRequest(ChunkRange range, Reply reply) {
        Answer answer = new Answer(range, range.offset(), endOf(range), reply);
        synchronized (this) {
            if (waiting.size() >= WAITING_MAX || isLongRepetition(answer)) {
                return;
            }
            waiting.addLast(answer);
            if (waiting.size() > 1) {
                return;
            }
        }
        schedule(answer);
    }

    /**
     * While the disk or the rate delays the many chunks of a request, peers up to 0.5.0 repeat it from the first byte
     * that they lack.
     */
    private boolean isLongRepetition(Answer answer) {
        return answer.end - answer.offset > setup.chunkBytes
                && waiting.stream()
                        .anyMatch(other -> other.range.offset() <= answer.offset && answer.offset < other.end);
    }

    private void schedule(Answer answer) {
        int bytes = isClosed ? 0 : (int) Math.min(setup.chunkBytes, answer.end - answer.offset);
        long waitNanos = setup.rate.reserve(bytes, setup.clock.getAsLong());
        setup.lane.after(waitNanos, () -> send(answer, bytes));
    }

    private void send(Answer answer, int bytesMax) {
        Bytes bytes = read(answer.offset, bytesMax);
        answer.reply.send(new ChunkRange(answer.offset, answer.range.bytes()).encode(), bytes);
        Answer next = advance(answer, bytes.size());
        if (next != null) {
            schedule(next);
        }
    }

    private synchronized @Nullable Answer advance(Answer sent, int bytes) {
        waiting.removeFirst();
        if (bytes > 0 && sent.offset + bytes < sent.end && !sent.range.isSized()) {
            waiting.addFirst(new Answer(sent.range, sent.offset + bytes, sent.end, sent.reply));
        }
        return waiting.peekFirst();
    }

    private Bytes read(long offset, int bytesMax) {
        try {
            if (bytesMax == 0 || isClosed) {
                return Bytes.EMPTY;
            }
            Bytes bytes = file.read(offset, bytesMax);
            check(
                    !bytes.isEmpty() && bytes.size() <= bytesMax,
                    "the store returned %d bytes of a snapshot, but %d were requested",
                    bytes.size(),
                    bytesMax);
            return bytes;
        } catch (IOException e) {
            if (!isClosed) {
                LOG.warn(
                        "the snapshot at position {} cannot be read for node {}: {}",
                        snapshot.position(),
                        peer,
                        e.getMessage());
            }
            close();
            return Bytes.EMPTY;
        }
    }

    synchronized boolean isIdle() {
        return waiting.isEmpty();
    }

    boolean isClosed() {
        return isClosed;
    }

    /** Closes the file. That deletes it if it was replaced, which may take long. */
    public void close() {
        isClosed = true;
        try {
            file.close();
        } catch (IOException e) {
            LOG.warn("a snapshot that was sent stays until the next start: {}", e.getMessage());
        }
    }
}
