package io.quorate.runtime.transfer;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.internal.TransferBudget;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves this node's snapshots to the {@link SnapshotFetcher}s of peers, one chunk for each request. A peer's first
 * request for a log opens a {@link ChunkReader}, which stays until it is idle.
 *
 * <p>Not thread-safe. Its methods block on the disk.
 */
public final class SnapshotSource {

    /** A reader that no request has used for this long is closed. */
    private static final long IDLE_NANOS = 30_000_000_000L;

    private record Transfer(NodeId peer, int log) {}

    /** A reader, and the time and end of its latest request for bytes. */
    private record Use(ChunkReader reader, long nanos, long end) {}

    private final ChunkReader.Setup setup;
    private final Map<Transfer, Use> uses = new LinkedHashMap<>();

    /**
     * @param chunkBytes the maximum size of a chunk
     * @param lane the caller's own, for chunks that must wait for the node's rate
     */
    public SnapshotSource(int chunkBytes, TransferBudget budget, LongSupplier clock, ChunkReader.Lane lane) {
        this.setup = new ChunkReader.Setup(chunkBytes, chunkBytes, budget.sent(), clock, (delayNanos, task) -> {
            if (delayNanos == 0) {
                task.run();
            } else {
                lane.after(delayNanos, task);
            }
        });
    }

    /**
     * The snapshot to offer to a peer that needs one at {@code positionMin} or later; empty if the store has no such
     * snapshot that is intact. A checkpoint must first be exported as a stream: this call then starts the export, and
     * returns empty until the export is done.
     */
    public static Optional<SnapshotInfo> offer(SnapshotStore store, long positionMin) {
        return store.current()
                .filter(snapshot -> snapshot.position() >= positionMin && !store.isDamaged())
                .flatMap(snapshot -> store.transferable());
    }

    /**
     * Keeps the snapshot at this position for a peer's requests, as a request does, even if a newer one replaces it.
     *
     * @return its stream; empty if it is gone, or {@linkplain #offer not exported yet}
     */
    public Optional<SnapshotInfo> holdFor(NodeId peer, int log, SnapshotStore store, long position) {
        Transfer transfer = new Transfer(peer, log);
        ChunkReader reader = readerOf(transfer, store, position, new ChunkRange(0, 0));
        if (reader == null) {
            return offer(store, position).filter(empty -> empty.position() == position);
        }
        uses.put(transfer, new Use(reader, setup.clock().getAsLong(), 0));
        return Optional.of(reader.snapshot());
    }

    /**
     * Answers a peer's request, now or later.
     *
     * @param log identifies {@code store}, if the caller serves several stores whose snapshots can have equal positions
     */
    public void serve(NodeId peer, int log, SnapshotStore store, ChunkRequest request, ChunkReader.Reply reply) {
        Transfer transfer = new Transfer(peer, log);
        ChunkRange range = ChunkRange.decode(request.offset());
        Use use = uses.get(transfer);
        ChunkReader reader = readerOf(transfer, store, request.position(), range);
        if (reader == null
                || range.offset() < 0
                || range.offset() > reader.snapshot().size()) {
            reply.send(request.offset(), Bytes.EMPTY);
            return;
        }
        boolean isProbe = range.offset() == reader.snapshot().size();
        long end = isProbe && use != null ? use.end : reader.endOf(range);
        uses.put(transfer, new Use(reader, setup.clock().getAsLong(), end));
        reader.onRequest(range, reply);
    }

    private @Nullable ChunkReader readerOf(Transfer transfer, SnapshotStore store, long position, ChunkRange range) {
        Use use = uses.get(transfer);
        return use != null && use.reader.snapshot().position() == position && !use.reader.isClosed()
                ? use.reader
                : open(transfer, store, position, range);
    }

    /** Returns null if the snapshot is not the current one, or has no byte in the range. */
    private @Nullable ChunkReader open(Transfer transfer, SnapshotStore store, long position, ChunkRange range) {
        SnapshotInfo snapshot = offer(store, position).orElse(null);
        if (snapshot == null
                || snapshot.position() != position
                || range.offset() < 0
                || range.offset() >= snapshot.size()) {
            return null;
        }
        // A peer may repair thousands of groups, one after the other.
        closeIf((other, use) -> other.equals(transfer)
                || (other.peer.equals(transfer.peer)
                        && use.end == use.reader.snapshot().size()
                        && use.reader.isIdle()));
        try {
            return new ChunkReader(transfer.peer, store, snapshot, setup);
        } catch (IOException replaced) {
            return null;
        }
    }

    /** Whether no reader is open. */
    public boolean isIdle() {
        return uses.isEmpty();
    }

    /** Closes idle readers, so that replaced snapshots can be deleted. Call it periodically. */
    public void closeIdle(long nowNanos) {
        closeIf((transfer, use) -> nowNanos - use.nanos > IDLE_NANOS);
    }

    private void closeIf(BiPredicate<Transfer, Use> which) {
        new LinkedHashMap<>(uses).forEach((transfer, use) -> {
            if (which.test(transfer, use)) {
                uses.remove(transfer);
                use.reader.close();
            }
        });
    }

    /** Closes all readers. */
    public void close() {
        closeIf((transfer, use) -> true);
    }
}
