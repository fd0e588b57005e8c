package io.quorate.runtime.transfer;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches one snapshot from a peer's {@link SnapshotSource}, within a {@link TransferWindow}, and
 * publishes it in the local store. While chunks are late, it sends probes: requests for the bytes
 * behind the last. Only the answer to one, or a gap, has chunks requested again. An aborted
 * transfer resumes where it stopped, even after a restart.
 *
 * <p>Not thread-safe. Its methods block on the disk. After an {@link IOException}, call {@link
 * #close}.
 */
public final class SnapshotFetcher {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFetcher.class);

    /** Sends a {@link ChunkRequest} to the peer. */
    public interface Requester {
        void request(long position, long offset);
    }

    private final NodeId peer;
    private final SnapshotInfo snapshot;
    private final SnapshotStore store;
    private final TransferTimer timer;
    private final Requester requester;
    private final SnapshotStore.Draft draft;
    private final TransferWindow window;

    /** The size of the peer's chunks, as far as it is known. */
    private int chunkBytes = 1;

    /**
     * The sizes of the chunks that were stored since the last {@link #poll}, which knows the time.
     */
    private final List<Integer> arrived = new ArrayList<>();

    private boolean isProbing;

    /** Whether something has arrived that the peer has sent after the next chunk. */
    private boolean hasGap;

    /**
     * Starts or resumes a transfer. The first {@link #poll} sends the first request.
     *
     * @param timer pass the same timer to every attempt, so that the timeout grows from one attempt
     *     to the next
     */
    public SnapshotFetcher(
            NodeId peer,
            SnapshotInfo snapshot,
            SnapshotStore store,
            TransferTimer timer,
            Requester requester)
            throws IOException {
        this.peer = peer;
        this.snapshot = snapshot;
        this.store = store;
        this.timer = timer;
        this.requester = requester;
        this.draft = store.receive(snapshot);
        this.window = new TransferWindow(snapshot.size(), draft.size());
        check(
                draft.size() <= snapshot.size(),
                "a transfer resumes after byte %d of a snapshot of %d bytes",
                draft.size(),
                snapshot.size());
    }

    public NodeId peer() {
        return peer;
    }

    /**
     * Stores a chunk if it is the next one, and otherwise ignores it. Call {@link #poll}
     * afterwards.
     *
     * @throws IOException if the chunk cannot be written, or the peer no longer has the snapshot
     */
    public void onChunk(NodeId from, SnapshotChunk chunk) throws IOException {
        if (!from.equals(peer) || chunk.position() != snapshot.position()) {
            return;
        }
        if (!chunk.continues(snapshot, draft.size())) {
            hasGap |= chunk.offset() == snapshot.size() ? isProbing : chunk.offset() > draft.size();
            return;
        }
        if (chunk.bytes().isEmpty()) {
            throw new IOException("its sender no longer has it");
        }
        chunk.bytes().writeTo(draft.out());
        long end = chunk.offset() + chunk.bytes().size();
        check(
                draft.size() == end,
                "a chunk that ends at byte %d was written, but the snapshot has %d bytes",
                end,
                draft.size());
        chunkBytes = chunk.bytes().size();
        arrived.add(chunkBytes);
        isProbing = false;
        hasGap = false;
    }

    /**
     * Publishes the snapshot if it is complete. Otherwise sends the requests that are due.
     *
     * @return true if the snapshot was published, which ends the transfer
     * @throws IOException if the transfer has timed out, or the snapshot has a wrong checksum or
     *     cannot be stored
     */
    public boolean poll(long nowNanos) throws IOException {
        if (draft.size() == snapshot.size()) {
            publish();
            return true;
        }
        boolean hasProgressed = window.isEmpty() || !arrived.isEmpty();
        arrived.forEach(bytes -> window.onChunk(bytes, nowNanos));
        arrived.clear();
        if (hasProgressed) {
            timer.onProgress(nowNanos);
        } else if (timer.isTimedOut(nowNanos)) {
            timer.onTimedOut();
            throw new IOException("its sender does not respond");
        } else if (timer.isRetryDue(nowNanos)) {
            onLate(nowNanos);
        }
        while (window.hasRoom()) {
            requester.request(snapshot.position(), window.request(chunkBytes, nowNanos));
        }
        return false;
    }

    private void onLate(long nowNanos) {
        timer.onRequestSent(nowNanos);
        isProbing = !hasGap;
        hasGap = false;
        if (isProbing) {
            requester.request(snapshot.position(), snapshot.size());
        } else {
            window.onLoss();
        }
    }

    private void publish() throws IOException {
        draft.publish();
        timer.onCompleted();
        close();
        long stored = store.current().map(SnapshotInfo::position).orElse(0L);
        check(
                stored >= snapshot.position(),
                "a snapshot at position %d was fetched, but the stored one is at %d",
                snapshot.position(),
                stored);
    }

    /** Ends the transfer. The bytes of an incomplete snapshot are kept for a later attempt. */
    public void close() {
        closeDraft(draft);
    }

    /**
     * Closes the partly written file of an incoming snapshot. A failure only loses the chance to
     * resume the transfer, so it is just logged.
     */
    public static void closeDraft(SnapshotStore.Draft draft) {
        try {
            draft.close();
        } catch (UncheckedIOException e) {
            LOG.warn("the received part of a snapshot cannot be kept: {}", e.getMessage());
        }
    }

    @Override
    public String toString() {
        return "the snapshot at position " + snapshot.position() + " from node " + peer;
    }
}
