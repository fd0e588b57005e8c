package io.quorate.runtime.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.internal.TransferBudget;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Downloads one snapshot from a peer, and publishes it in the local store. It requests bytes ahead of their arrival, as
 * far as its {@link TransferWindow} and the node's {@link TransferBudget} allow. An aborted transfer resumes where it
 * stopped, even after a restart.
 *
 * <p>While chunks are late, it sends probes: requests for the bytes behind the last. Only the answer to one, or a gap,
 * has chunks requested again. While it waits for its own disk or budget, it sends such a request to show that it is
 * alive, and neither side times out.
 *
 * <p>Not thread-safe. After an {@link IOException}, call {@link #close}.
 */
public final class SnapshotFetcher {

    /** Sends a {@link ChunkRequest} to the peer. */
    public interface Requester {
        void request(long position, long offset);
    }

    /** Something that a caller does with its fetcher, and whose failure ends the transfer. */
    public interface Step {
        void run(SnapshotFetcher fetcher) throws IOException;
    }

    private final NodeId peer;
    private final SnapshotInfo snapshot;
    private final ChunkWriter writer;
    private final TransferTimer timer;
    private final TransferBudget budget;
    private final Requester requester;

    /** The requested chunks that have overtaken another, by their offsets. */
    private final TreeMap<Long, Bytes> early = new TreeMap<>();

    /** Null until the writer is open. */
    private @Nullable TransferWindow window;

    /** The size of the peer's chunks, as far as it is known. */
    private int chunkBytesMax = ChunkRange.BYTES_MAX;

    private long received;
    private long sentNanos;
    private boolean isPolled;
    private boolean isComplete;
    private boolean isProbing;

    /** Whether a chunk has arrived since the last {@link #poll}, which knows the time. */
    private boolean hasProgressed;

    /** Whether something has arrived that the peer has sent after the next chunk. */
    private boolean hasGap;

    /** Whether the answer to a probe has overtaken the next chunk. */
    private boolean isLost;

    /** Whether the open requests are larger than the peer's chunks. */
    private boolean isMisread;

    /**
     * Starts or resumes a transfer whose methods block on the disk. The first {@link #poll} sends the first request.
     *
     * @param timer pass the same timer to every attempt, so that the timeout grows from one attempt to the next
     */
    public SnapshotFetcher(
            NodeId peer,
            SnapshotInfo snapshot,
            SnapshotStore store,
            TransferTimer timer,
            TransferBudget budget,
            Requester requester)
            throws IOException {
        this(peer, new ChunkWriter(store, snapshot, ChunkWriter.Task::run), timer, budget, requester);
    }

    /**
     * Starts or resumes a transfer that leaves the disk to its writer's lane. Call {@link #poll} after each task of
     * that lane that {@linkplain ChunkWriter#isAwaited is awaited}.
     */
    public SnapshotFetcher(
            NodeId peer, ChunkWriter writer, TransferTimer timer, TransferBudget budget, Requester requester)
            throws IOException {
        this.peer = peer;
        this.snapshot = writer.snapshot();
        this.writer = writer;
        this.timer = timer;
        this.budget = budget;
        this.requester = requester;
        writer.open();
    }

    public NodeId peer() {
        return peer;
    }

    /** Whether all bytes have arrived. */
    public boolean isComplete() {
        return isComplete;
    }

    /**
     * Stores a chunk once it is the next one. Call {@link #poll} afterwards.
     *
     * @throws IOException if the chunk cannot be written, or the peer no longer has the snapshot
     */
    public void onChunk(NodeId from, SnapshotChunk chunk) throws IOException {
        ChunkRange range = ChunkRange.decode(chunk.offset());
        Bytes bytes = chunk.bytes();
        long left = snapshot.size() - range.offset();
        if (window == null
                || isComplete
                || !from.equals(peer)
                || chunk.position() != snapshot.position()
                || range.offset() < 0
                || bytes.size() > left) {
            return;
        }
        if (left == 0) {
            isLost |= isProbing;
        } else if (bytes.isEmpty()) {
            throw new IOException("its sender no longer has it");
        } else {
            if (bytes.size() < left && bytes.size() < Math.min(range.bytes(), chunkBytesMax)) {
                chunkBytesMax = bytes.size();
                isMisread = true;
            }
            take(window, range.offset(), bytes);
        }
    }

    /** A copy of an earlier chunk counts as progress, since the next chunk waits behind it. */
    private void take(TransferWindow open, long offset, Bytes bytes) throws IOException {
        hasGap = offset > received;
        hasProgressed |= !hasGap;
        isProbing &= hasGap;
        if (!hasGap || offset < open.requested()) {
            early.put(offset, bytes);
        }
        while (!early.isEmpty() && early.firstKey() <= received) {
            Map.Entry<Long, Bytes> next = early.pollFirstEntry();
            long known = received - next.getKey();
            if (known < next.getValue().size()) {
                Bytes fresh = next.getValue().slice((int) known, next.getValue().size());
                writer.write(received, fresh);
                received += fresh.size();
            }
        }
    }

    /**
     * Sends the requests that are due, and publishes the snapshot once it is complete.
     *
     * @return true if the snapshot is published, which ends the transfer
     * @throws IOException if the transfer has timed out, or the snapshot has a wrong checksum or cannot be stored
     */
    public boolean poll(long nowNanos) throws IOException {
        sentNanos = isPolled ? sentNanos : nowNanos;
        isPolled = true;
        if (window == null && writer.resumedBytes() >= 0) {
            received = writer.resumedBytes();
            window = new TransferWindow(received, new IdleRoundTrip(peer, budget.answers()));
        }
        if (window != null && !isComplete && received == snapshot.size()) {
            isComplete = true;
            timer.onCompleted();
            writer.publish();
        }
        if (window == null || isComplete) {
            timer.onProgress(nowNanos);
            keepAlive(nowNanos);
        } else {
            checkProgress(window, nowNanos);
            requestAhead(window, nowNanos);
        }
        return writer.isPublished();
    }

    private void checkProgress(TransferWindow open, long nowNanos) throws IOException {
        open.onReceived(received, nowNanos);
        if (isMisread) {
            open.restart();
            early.clear();
        }
        if (hasProgressed || open.isEmpty()) {
            timer.onProgress(nowNanos);
        } else if (timer.isTimedOut(nowNanos)) {
            timer.onTimedOut();
            throw new IOException("its sender does not respond");
        } else if (isLost || timer.isRetryDue(nowNanos)) {
            onLate(open, nowNanos);
        }
        hasProgressed = false;
        isLost = false;
        isMisread = false;
    }

    private void onLate(TransferWindow open, long nowNanos) {
        timer.onRequestSent(nowNanos);
        isProbing = !hasGap && !isLost;
        hasGap = false;
        if (isProbing) {
            send(new ChunkRange(snapshot.size(), 1), nowNanos);
        } else {
            open.onLoss();
        }
    }

    private void requestAhead(TransferWindow open, long nowNanos) {
        while (open.requested() < snapshot.size() && open.hasRoom()) {
            int size = Math.min(open.requestBytes(), chunkBytesMax);
            int bytes = (int) Math.min(size, snapshot.size() - open.requested());
            long heldBytes = open.requested() - received + writer.unwrittenBytes();
            if (heldBytes >= budget.windowBytesMax()) {
                writer.await();
                break;
            }
            if (!budget.requested().tryReserve(bytes, nowNanos)) {
                break;
            }
            send(new ChunkRange(open.request(bytes, nowNanos), bytes), nowNanos);
        }
        if (open.isEmpty()) {
            keepAlive(nowNanos);
        }
    }

    private void keepAlive(long nowNanos) {
        if (nowNanos - sentNanos > TransferTimer.RETRY_NANOS) {
            send(new ChunkRange(snapshot.size(), 0), nowNanos);
        }
    }

    private void send(ChunkRange range, long nowNanos) {
        sentNanos = nowNanos;
        requester.request(snapshot.position(), range.encode());
    }

    /**
     * Ends the transfer, and closes its file on the calling thread. The bytes of an incomplete snapshot are kept for a
     * later attempt.
     */
    public void close() {
        writer.close();
    }

    @Override
    public String toString() {
        return "the snapshot at position " + snapshot.position() + " from node " + peer;
    }
}
