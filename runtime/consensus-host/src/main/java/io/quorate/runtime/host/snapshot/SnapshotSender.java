package io.quorate.runtime.host.snapshot;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.EngineContext;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.internal.RateLimit;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.link.Outbox;
import io.quorate.runtime.host.loop.Loop;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Attempt;
import io.quorate.runtime.transfer.ChunkRange;
import io.quorate.runtime.transfer.ChunkReader;
import io.quorate.runtime.transfer.TransferTimer;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends snapshots to lagging peers, at most one to each peer at a time. It offers them, and tells the core how each
 * transfer has ended. Used on the loop lane. A {@link ChunkReader} serves the bytes on the storage lane, where they do
 * not wait for a snapshot that is being written.
 *
 * @param <M> the core's messages
 */
final class SnapshotSender<M> {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);

    /**
     * After a new snapshot has cancelled the export of a checkpoint, further snapshots are postponed for this long, so
     * that the waiting peer has time to start fetching the new one.
     */
    private static final long RESTART_NANOS = 2 * TransferTimer.TIMEOUT_NANOS;

    private static final class Outgoing {
        private final SnapshotInfo snapshot;
        private final Bytes announcement;
        private final TransferTimer timer;

        /** Null while a checkpoint is still being exported as a stream. */
        private @Nullable ChunkReader reader;

        /** Whether the peer has requested bytes, and has not reported since that it has them all. */
        private boolean fetching;

        private boolean isEndRequested;

        Outgoing(SnapshotInfo snapshot, Bytes announcement, long nowNanos) {
            this.snapshot = snapshot;
            this.announcement = announcement;
            this.timer = new TransferTimer(nowNanos);
        }
    }

    private final SnapshotStore store;
    private final Lanes lanes;
    private final Outbox<M> outbox;
    private final int chunkBytes;
    private final RateLimit rate;
    private final Loop<M> loop;
    private final Permits.Holder permit;
    private final Map<NodeId, Outgoing> transfers = new TreeMap<>();

    /** When each peer was last sent an offer. An entry is removed when the next offer is due. */
    private final Map<NodeId, Long> offeredNanos = new TreeMap<>();

    /** The readers that are open, including those whose closing is queued. */
    private final Queue<ChunkReader> readers = new ConcurrentLinkedQueue<>();

    /** When a new snapshot last cancelled an export; cleared once {@link #RESTART_NANOS} have passed. */
    private OptionalLong brokenNanos = OptionalLong.empty();

    SnapshotSender(
            SnapshotStore store,
            Lanes lanes,
            Outbox<M> outbox,
            EngineContext context,
            Loop<M> loop,
            Permits.Holder permit) {
        int payloadBytesMax = context.transport().payloadBytesMax();
        this.permit = permit;
        this.store = store;
        this.lanes = lanes;
        this.outbox = outbox;
        this.chunkBytes = Math.min(ChunkRange.BYTES_MAX, payloadBytesMax - HostMessages.CHUNK_OVERHEAD_BYTES);
        this.rate = context.transport().transfers().sent();
        this.loop = loop;
    }

    /** Offers a snapshot, unless a transfer to that peer is in progress. */
    void offer(NodeId to, SnapshotInfo snapshot, Bytes announcement) {
        if (transfers.containsKey(to)) {
            return;
        }
        if (store.isUnfitForPeers()) {
            LOG.warn("node {} waits for a new snapshot, since the stored one is damaged or older than a rebuild", to);
        }
        Outgoing outgoing = new Outgoing(snapshot, announcement, lanes.nanoTime());
        transfers.put(to, outgoing);
        offerIfDue(to, outgoing);
    }

    /**
     * Offers the snapshot to the peer, at most once per retry interval. The offer is repeated throughout the transfer,
     * so that the peer's core knows that the transfer is still running. The interval also applies from one transfer to
     * the next, so a peer that cannot accept a snapshot is not flooded with offers.
     */
    private void offerIfDue(NodeId to, Outgoing outgoing) {
        if (outgoing.reader == null && isCurrent(outgoing.snapshot) && permit.tryAcquire()) {
            outgoing.reader = open(to, outgoing);
            if (store.isExporting()) {
                outgoing.timer.onProgress(lanes.nanoTime());
            }
        }
        if (outgoing.reader != null && offeredNanos.putIfAbsent(to, lanes.nanoTime()) == null) {
            outbox.send(
                    Channel.BULK,
                    to,
                    HostMessages.OFFER,
                    HostMessages.offer(new HostMessages.Offer(outgoing.reader.snapshot(), outgoing.announcement)));
        }
    }

    /**
     * Opens the snapshot for a transfer. Returns null if it is a checkpoint that has not been exported as a stream yet,
     * or if it has just been replaced.
     */
    private @Nullable ChunkReader open(NodeId to, Outgoing outgoing) {
        SnapshotInfo info = store.transferable().orElse(null);
        if (info == null || info.position() != outgoing.snapshot.position()) {
            return null;
        }
        ChunkReader.Lane lane = (delayNanos, task) ->
                onStorage(delayNanos, () -> Attempt.run(task::run, failure -> onFailure(to, outgoing, failure)));
        try {
            ChunkReader reader = new ChunkReader(
                    to,
                    store,
                    info,
                    new ChunkReader.Setup(chunkBytes, HostMessages.PLAIN_FETCH_BYTES, rate, lanes::nanoTime, lane));
            readers.add(reader);
            return reader;
        } catch (IOException replaced) {
            return null;
        }
    }

    private void onStorage(long delayNanos, Runnable task) {
        if (delayNanos == 0) {
            lanes.storage(task);
        } else {
            lanes.loopAfter(delayNanos, () -> lanes.storage(task));
        }
    }

    private boolean isCurrent(SnapshotInfo snapshot) {
        return store.current().equals(Optional.of(snapshot));
    }

    /**
     * Whether a peer is fetching the bytes of a snapshot. This is called for every batch, so it allocates nothing while
     * there is no transfer.
     */
    boolean isFetched() {
        return !transfers.isEmpty() && transfers.values().stream().anyMatch(outgoing -> outgoing.fetching);
    }

    /** Whether any peer still needs bytes. A peer that has them all does not count, since its install may take long. */
    boolean isSending() {
        return !transfers.isEmpty()
                && transfers.values().stream().anyMatch(outgoing -> outgoing.fetching || !outgoing.isEndRequested);
    }

    boolean isIdle() {
        return transfers.isEmpty() && brokenNanos.isEmpty();
    }

    /**
     * Called when a new snapshot replaces the current one, which cancels any export of the old checkpoint as a stream.
     * If a transfer was waiting for that export, further snapshots are postponed for {@link #RESTART_NANOS}.
     */
    void onReplaced() {
        if (isAwaitingExport()) {
            brokenNanos = OptionalLong.of(lanes.nanoTime());
        }
    }

    /**
     * Whether new snapshots must wait, because they would cancel the export of a checkpoint that is still needed. It
     * may be needed by a transfer that has no file yet or is about to begin, by a repair, or by an engine change.
     */
    boolean isExportNeeded() {
        return brokenNanos.isPresent() || (store.isExporting() && (transfers.isEmpty() || isAwaitingExport()));
    }

    private boolean isAwaitingExport() {
        return transfers.values().stream().anyMatch(outgoing -> outgoing.reader == null);
    }

    void onFetch(NodeId from, HostMessages.Fetch fetch) {
        Outgoing outgoing = transfers.get(from);
        if (outgoing == null || outgoing.snapshot.position() != fetch.position()) {
            withdraw(from, fetch.position());
            return;
        }
        ChunkReader reader = outgoing.reader;
        ChunkRange range = ChunkRange.decode(fetch.offset());
        if (reader == null
                || !outbox.maySendTo(from)
                || range.offset() < 0
                || range.offset() > reader.snapshot().size()) {
            return;
        }
        outgoing.timer.onProgress(lanes.nanoTime());
        boolean wantsBytes = range.offset() < reader.snapshot().size();
        if (wantsBytes) {
            outgoing.isEndRequested = reader.endOf(range) == reader.snapshot().size();
        }
        outgoing.fetching = wantsBytes || (outgoing.fetching && !outgoing.isEndRequested);
        if (wantsBytes || range.isSized()) {
            reader.onRequest(range, (offset, bytes) -> {
                if (wantsBytes && bytes.isEmpty()) {
                    giveUp(from, outgoing);
                } else {
                    outbox.sendChunk(from, HostMessages.chunk(new HostMessages.Chunk(fetch.position(), offset, bytes)));
                }
            });
        }
    }

    private void onFailure(NodeId to, Outgoing outgoing, Throwable failure) {
        LOG.warn("the snapshot for node {} cannot be sent", to, failure);
        giveUp(to, outgoing);
    }

    /** Ends a transfer whose snapshot cannot be read. Called on any lane. */
    private void giveUp(NodeId to, Outgoing outgoing) {
        loop.onLoop(() -> {
            if (transfers.get(to) == outgoing) {
                withdraw(to, outgoing.snapshot.position());
                onEnd(to, outgoing.snapshot.position(), false);
            }
        });
    }

    /** Notifies a peer that its transfer has ended, so that it does not wait for its timeout. */
    private void withdraw(NodeId to, long position) {
        outbox.send(Channel.BULK, to, HostMessages.DECLINED, HostMessages.position(position));
    }

    /** Ends a transfer that the receiver has completed or declined, or that has failed. */
    void onEnd(NodeId from, long position, boolean complete) {
        Outgoing outgoing = transfers.get(from);
        if (outgoing == null || outgoing.snapshot.position() != position) {
            return;
        }
        transfers.remove(from);
        if (complete) {
            offeredNanos.remove(from);
        }
        ChunkReader reader = outgoing.reader;
        if (reader != null) {
            lanes.background(() -> close(reader));
        }
        loop.step(new Input.SnapshotSent<>(from, outgoing.snapshot, complete));
    }

    void onTick() {
        if (isIdle() && offeredNanos.isEmpty()) {
            return;
        }
        long now = lanes.nanoTime();
        if (brokenNanos.isPresent() && now - brokenNanos.getAsLong() > RESTART_NANOS) {
            brokenNanos = OptionalLong.empty();
        }
        offeredNanos.values().removeIf(offered -> now - offered > TransferTimer.RETRY_NANOS);
        Map<NodeId, Outgoing> over = new TreeMap<>();
        transfers.forEach((to, outgoing) -> {
            boolean isReplaced = outgoing.reader == null && !isCurrent(outgoing.snapshot);
            if (isReplaced || outgoing.timer.isTimedOut(now)) {
                over.put(to, outgoing);
            } else {
                offerIfDue(to, outgoing);
            }
        });
        over.forEach((to, outgoing) -> onEnd(to, outgoing.snapshot.position(), false));
    }

    private void close(ChunkReader reader) {
        readers.remove(reader);
        reader.close();
    }

    /** Closes all files. Call it after the lanes are closed. */
    void close() {
        readers.forEach(this::close);
    }
}
