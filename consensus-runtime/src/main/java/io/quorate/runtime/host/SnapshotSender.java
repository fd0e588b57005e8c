package io.quorate.runtime.host;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.Input;
import io.quorate.runtime.Invariant;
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
 * Sends snapshots to peers, one at a time to each. Used on the loop lane; chunks are read on the
 * background lane.
 *
 * @param <M> the core's messages
 */
final class SnapshotSender<M> {

    /** How much is sent for one request. */
    static final int WINDOW_BYTES = 2 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);
    private static final int CHUNK_BYTES_MAX = 256 << 10;

    /** Time for a peer to give up a replaced snapshot, and to begin with the new one. */
    private static final long RESTART_NANOS = 2 * SnapshotReceiver.GIVE_UP_NANOS;

    private static final class Sending {
        private final SnapshotInfo snapshot;
        private final Bytes announcement;

        /** What the peer fetches. Null while a checkpoint is exported. */
        private @Nullable SnapshotInfo stream;

        private long heardNanos;
        private long offeredNanos;
        private boolean fetched;

        Sending(SnapshotInfo snapshot, Bytes announcement, long nowNanos) {
            this.snapshot = snapshot;
            this.announcement = announcement;
            this.heardNanos = nowNanos;
        }
    }

    private final SnapshotStore store;
    private final Lanes lanes;
    private final Outbox<M> outbox;
    private final int chunkBytes;
    private final Consumer<Input<M>> step;
    private final Map<NodeId, Sending> sendings = new TreeMap<>();

    /** When a new snapshot last broke a transfer; empty if that is long ago. */
    private OptionalLong brokenNanos = OptionalLong.empty();

    /**
     * @param step gives an input to the core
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

    /** Offers a snapshot, unless one is on its way to that peer. */
    void offer(NodeId to, SnapshotInfo snapshot, Bytes announcement) {
        if (sendings.containsKey(to)) {
            return;
        }
        Sending sending = new Sending(snapshot, announcement, lanes.nanoTime());
        sendings.put(to, sending);
        sendOffer(to, sending);
    }

    private void sendOffer(NodeId to, Sending sending) {
        sending.offeredNanos = lanes.nanoTime();
        if (sending.stream == null && isCurrent(sending.snapshot)) {
            sending.stream =
                    store.transferable()
                            .filter(stream -> stream.position() == sending.snapshot.position())
                            .orElse(null);
            if (store.isExporting()) {
                sending.heardNanos = lanes.nanoTime();
            }
        }
        if (sending.stream != null) {
            outbox.send(
                    Channel.BULK,
                    to,
                    HostMessages.OFFER,
                    HostMessages.offer(
                            new HostMessages.Offer(sending.stream, sending.announcement)));
        }
    }

    private boolean isCurrent(SnapshotInfo snapshot) {
        return store.current().equals(Optional.of(snapshot));
    }

    /** Whether a peer is fetching a snapshot. Each batch asks, and mostly nothing is being sent. */
    boolean isFetched() {
        return !sendings.isEmpty()
                && sendings.values().stream().anyMatch(sending -> sending.fetched);
    }

    /** A new snapshot is current, so running transfers and exports cannot finish. */
    void onReplaced() {
        if (sendings.values().stream()
                .anyMatch(sending -> sending.fetched || sending.stream == null)) {
            brokenNanos = OptionalLong.of(lanes.nanoTime());
        }
    }

    /**
     * Whether a peer is fetching a snapshot, or is about to: after an export or a broken transfer.
     */
    boolean isNeeded() {
        return brokenNanos.isPresent() || isFetched() || store.isExporting();
    }

    void onFetch(NodeId from, HostMessages.Fetch fetch) {
        Sending sending = sendings.get(from);
        if (sending == null
                || sending.stream == null
                || sending.snapshot.position() != fetch.position()
                || !outbox.mayTell(from)) {
            return;
        }
        sending.heardNanos = lanes.nanoTime();
        sending.fetched = true;
        SnapshotInfo snapshot = sending.stream;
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
                        "the store gave %d bytes of a snapshot, and %d were asked for",
                        bytes.size(),
                        size);
                HostMessages.Chunk chunk =
                        new HostMessages.Chunk(snapshot.position(), offset, bytes);
                outbox.sendChunk(to, HostMessages.chunk(chunk));
                offset += bytes.size();
            }
        } catch (IOException e) {
            // The receiver gets no more, and the transfer ends by its deadline.
            LOG.warn("snapshot {} for node {}: {}", snapshot.position(), to, e.getMessage());
        }
    }

    /** The receiver has the whole snapshot, or refuses it. */
    void onEnd(NodeId from, long position, boolean complete) {
        Sending sending = sendings.get(from);
        if (sending != null && sending.snapshot.position() == position) {
            sendings.remove(from);
            step.accept(new Input.SnapshotSent<>(from, sending.snapshot, complete));
        }
    }

    void onTick() {
        long now = lanes.nanoTime();
        if (brokenNanos.isPresent() && now - brokenNanos.getAsLong() > RESTART_NANOS) {
            brokenNanos = OptionalLong.empty();
        }
        Map<NodeId, Sending> over = new TreeMap<>();
        sendings.forEach(
                (to, sending) -> {
                    boolean isReplaced = sending.stream == null && !isCurrent(sending.snapshot);
                    if (isReplaced || now - sending.heardNanos > SnapshotReceiver.GIVE_UP_NANOS) {
                        over.put(to, sending);
                    } else if (!sending.fetched
                            && now - sending.offeredNanos > SnapshotReceiver.RETRY_NANOS) {
                        sendOffer(to, sending);
                    }
                });
        over.forEach((to, sending) -> onEnd(to, sending.snapshot.position(), false));
    }
}
