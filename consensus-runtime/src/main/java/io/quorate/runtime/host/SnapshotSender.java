package io.quorate.runtime.host;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.Input;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.transfer.TransferTimer;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends snapshots to lagging peers, at most one to each peer at a time. Used on the loop lane;
 * chunks are read on the background lane.
 *
 * @param <M> the core's messages
 */
final class SnapshotSender<M> {

    /** The number of bytes sent in response to one request. */
    static final int WINDOW_BYTES = 2 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);
    private static final int CHUNK_BYTES_MAX = 256 << 10;

    /**
     * The time that a peer needs to abort the transfer of a replaced snapshot and start on the new
     * one.
     */
    private static final long RESTART_NANOS = 2 * TransferTimer.TIMEOUT_NANOS;

    private static final class Outgoing {
        private final SnapshotInfo snapshot;
        private final Bytes announcement;
        private final TransferTimer timer;

        /**
         * The snapshot in the form that the peer fetches; null while a checkpoint is being
         * exported.
         */
        private @Nullable SnapshotInfo stream;

        private boolean fetched;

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
    private final Consumer<Input<M>> step;
    private final Map<NodeId, Outgoing> transfers = new TreeMap<>();

    /** When a new snapshot last interrupted a transfer; empty after {@link #RESTART_NANOS}. */
    private OptionalLong brokenNanos = OptionalLong.empty();

    /**
     * @param step passes an input to the core
     */
    SnapshotSender(
            SnapshotStore store,
            Lanes lanes,
            Outbox<M> outbox,
            int payloadBytesMax,
            Consumer<Input<M>> step) {
        this.store = store;
        this.lanes = lanes;
        this.outbox = outbox;
        this.chunkBytes =
                Math.min(CHUNK_BYTES_MAX, payloadBytesMax - HostMessages.CHUNK_OVERHEAD_BYTES);
        Invariant.check(chunkBytes > 0, "no chunk fits a payload of %d bytes", payloadBytesMax);
        this.step = step;
    }

    /** Offers a snapshot, unless a transfer to that peer is in progress. */
    void offer(NodeId to, SnapshotInfo snapshot, Bytes announcement) {
        if (transfers.containsKey(to)) {
            return;
        }
        Outgoing outgoing = new Outgoing(snapshot, announcement, lanes.nanoTime());
        transfers.put(to, outgoing);
        sendOffer(to, outgoing);
    }

    private void sendOffer(NodeId to, Outgoing outgoing) {
        outgoing.timer.onRequestSent(lanes.nanoTime());
        if (outgoing.stream == null && isCurrent(outgoing.snapshot)) {
            outgoing.stream =
                    store.transferable()
                            .filter(stream -> stream.position() == outgoing.snapshot.position())
                            .orElse(null);
            if (store.isExporting()) {
                outgoing.timer.onProgress(lanes.nanoTime());
            }
        }
        if (outgoing.stream != null) {
            outbox.send(
                    Channel.BULK,
                    to,
                    HostMessages.OFFER,
                    HostMessages.offer(
                            new HostMessages.Offer(outgoing.stream, outgoing.announcement)));
        }
    }

    private boolean isCurrent(SnapshotInfo snapshot) {
        return store.current().equals(Optional.of(snapshot));
    }

    /**
     * Whether a peer is fetching a snapshot. Called for every batch, so the idle case avoids the
     * stream.
     */
    boolean isFetched() {
        return !transfers.isEmpty()
                && transfers.values().stream().anyMatch(outgoing -> outgoing.fetched);
    }

    /**
     * Called when a new snapshot replaces the current one, which interrupts transfers and exports.
     */
    void onReplaced() {
        if (transfers.values().stream()
                .anyMatch(outgoing -> outgoing.fetched || outgoing.stream == null)) {
            brokenNanos = OptionalLong.of(lanes.nanoTime());
        }
    }

    /**
     * Whether a new snapshot should wait: a peer is fetching the current one, or is about to after
     * an export or an interrupted transfer.
     */
    boolean isNeeded() {
        return brokenNanos.isPresent() || isFetched() || store.isExporting();
    }

    void onFetch(NodeId from, HostMessages.Fetch fetch) {
        Outgoing outgoing = transfers.get(from);
        if (outgoing == null
                || outgoing.stream == null
                || outgoing.snapshot.position() != fetch.position()
                || !outbox.maySendTo(from)) {
            return;
        }
        outgoing.timer.onProgress(lanes.nanoTime());
        outgoing.fetched = true;
        SnapshotInfo snapshot = outgoing.stream;
        if (fetch.offset() < 0 || fetch.offset() > snapshot.size()) {
            return;
        }
        lanes.background(() -> sendWindow(from, snapshot, fetch.offset()));
    }

    private void sendWindow(NodeId to, SnapshotInfo snapshot, long from) {
        long end = Math.min(snapshot.size(), from + WINDOW_BYTES);
        long offset = from;
        try {
            while (offset < end) {
                int size = (int) Math.min(chunkBytes, end - offset);
                Bytes bytes = store.read(snapshot, offset, size);
                Invariant.check(
                        !bytes.isEmpty() && bytes.size() <= size,
                        "the store returned %d bytes of a snapshot, but %d were requested",
                        bytes.size(),
                        size);
                HostMessages.Chunk chunk =
                        new HostMessages.Chunk(snapshot.position(), offset, bytes);
                outbox.sendChunk(to, HostMessages.chunk(chunk));
                offset += bytes.size();
            }
        } catch (IOException e) {
            // The receiver gets no more chunks, so the transfer times out.
            LOG.warn("snapshot {} for node {}: {}", snapshot.position(), to, e.getMessage());
        }
    }

    /** Ends a transfer that the receiver has completed or declined, or that has timed out. */
    void onEnd(NodeId from, long position, boolean complete) {
        Outgoing outgoing = transfers.get(from);
        if (outgoing != null && outgoing.snapshot.position() == position) {
            transfers.remove(from);
            step.accept(new Input.SnapshotSent<>(from, outgoing.snapshot, complete));
        }
    }

    void onTick() {
        long now = lanes.nanoTime();
        if (brokenNanos.isPresent() && now - brokenNanos.getAsLong() > RESTART_NANOS) {
            brokenNanos = OptionalLong.empty();
        }
        Map<NodeId, Outgoing> over = new TreeMap<>();
        transfers.forEach(
                (to, outgoing) -> {
                    boolean isReplaced = outgoing.stream == null && !isCurrent(outgoing.snapshot);
                    if (isReplaced || outgoing.timer.isTimedOut(now)) {
                        over.put(to, outgoing);
                    } else if (!outgoing.fetched && outgoing.timer.isRetryDue(now)) {
                        sendOffer(to, outgoing);
                    }
                });
        over.forEach((to, outgoing) -> onEnd(to, outgoing.snapshot.position(), false));
    }
}
