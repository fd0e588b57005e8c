package io.quorate.runtime.transfer;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves chunks of this node's snapshots to the {@link SnapshotFetcher}s of peers. It keeps one
 * stream open for each peer and log, so a transfer can finish even if a newer snapshot replaces the
 * one being read.
 *
 * <p>Not thread-safe. Its methods block on the disk.
 */
public final class SnapshotSource {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSource.class);

    /** A stream that no request has used for this long is closed. */
    private static final long IDLE_NANOS = 30_000_000_000L;

    private record Transfer(NodeId peer, int log) {}

    /** One peer's open snapshot. It keeps the last chunk, in case the peer retries its request. */
    private static final class Reader {
        private final SnapshotInfo snapshot;
        private final InputStream in;
        private long chunkOffset;
        private Bytes chunk = Bytes.EMPTY;
        private long usedNanos;

        Reader(SnapshotInfo snapshot, InputStream in) {
            this.snapshot = snapshot;
            this.in = in;
        }

        boolean hasEnded() {
            return chunkOffset + chunk.size() == snapshot.size();
        }

        boolean canServe(ChunkRequest request) {
            return request.position() == snapshot.position()
                    && (request.offset() == chunkOffset
                            || request.offset() == chunkOffset + chunk.size());
        }

        Bytes read(long offset, int bytesMax) throws IOException {
            if (offset == chunkOffset + chunk.size()) {
                chunkOffset = offset;
                chunk = Bytes.wrap(in.readNBytes(bytesMax));
            }
            return chunk;
        }
    }

    private final int chunkBytes;
    private final Map<Transfer, Reader> readers = new LinkedHashMap<>();

    /**
     * @param chunkBytes the maximum size of a chunk
     */
    public SnapshotSource(int chunkBytes) {
        check(chunkBytes > 0, "a transfer cannot advance with chunks of %d bytes", chunkBytes);
        this.chunkBytes = chunkBytes;
    }

    /**
     * The snapshot to offer to a peer that needs one at {@code positionMin} or later; empty if the
     * store has no such snapshot that is intact. A checkpoint must first be exported as a stream:
     * this call then starts the export, and returns empty until the export is done.
     */
    public static Optional<SnapshotInfo> offer(SnapshotStore store, long positionMin) {
        return store.current()
                .filter(snapshot -> snapshot.position() >= positionMin && !store.isDamaged())
                .flatMap(snapshot -> store.transferable());
    }

    /**
     * Reads the chunk that a peer requests; empty if that snapshot is gone or unreadable.
     *
     * @param log identifies {@code store}, if the caller serves several stores whose snapshots can
     *     have equal positions
     */
    public Bytes read(
            NodeId peer, int log, SnapshotStore store, ChunkRequest request, long nowNanos) {
        Transfer transfer = new Transfer(peer, log);
        try {
            Reader reader = readers.get(transfer);
            if (reader == null || !reader.canServe(request)) {
                reader = open(transfer, store, request);
            }
            if (reader == null) {
                return Bytes.EMPTY;
            }
            reader.usedNanos = nowNanos;
            return reader.read(request.offset(), chunkBytes);
        } catch (IOException e) {
            LOG.warn(
                    "the snapshot at position {} cannot be read for node {}: {}",
                    request.position(),
                    peer,
                    e.getMessage());
            close(transfer);
            return Bytes.EMPTY;
        }
    }

    /**
     * Opens the requested snapshot at the requested offset, or returns null if it is not the
     * current one or has no byte there, as for a probe.
     */
    private @Nullable Reader open(Transfer transfer, SnapshotStore store, ChunkRequest request)
            throws IOException {
        SnapshotInfo snapshot = offer(store, request.position()).orElse(null);
        if (snapshot == null
                || snapshot.position() != request.position()
                || request.offset() < 0
                || request.offset() >= snapshot.size()) {
            return null;
        }
        close(transfer);
        // A peer may repair thousands of groups, one after the other.
        closeIf((other, reader) -> other.peer().equals(transfer.peer()) && reader.hasEnded());
        Reader reader = new Reader(snapshot, store.open(snapshot));
        readers.put(transfer, reader);
        reader.in.skipNBytes(request.offset());
        reader.chunkOffset = request.offset();
        return reader;
    }

    /** Whether no stream is open. */
    public boolean isIdle() {
        return readers.isEmpty();
    }

    /** Closes idle streams, so that replaced snapshots can be deleted. Call it periodically. */
    public void closeIdle(long nowNanos) {
        closeIf((transfer, reader) -> nowNanos - reader.usedNanos > IDLE_NANOS);
    }

    private void closeIf(BiPredicate<Transfer, Reader> which) {
        new LinkedHashMap<>(readers)
                .forEach(
                        (transfer, reader) -> {
                            if (which.test(transfer, reader)) {
                                close(transfer);
                            }
                        });
    }

    private void close(Transfer transfer) {
        Reader reader = readers.remove(transfer);
        try {
            if (reader != null) {
                reader.in.close();
            }
        } catch (IOException e) {
            LOG.debug("the snapshot that node {} has read cannot be closed", transfer.peer(), e);
        }
    }

    /** Closes all streams. */
    public void close() {
        List.copyOf(readers.keySet()).forEach(this::close);
    }
}
