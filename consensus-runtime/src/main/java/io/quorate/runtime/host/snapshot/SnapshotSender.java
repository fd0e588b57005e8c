package io.quorate.runtime.host.snapshot;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.EngineContext;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.Input;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.link.Outbox;
import io.quorate.runtime.host.loop.Loop;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Attempt;
import io.quorate.runtime.transfer.TransferTimer;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends snapshots to lagging peers, at most one to each peer at a time. A transfer holds its file,
 * so it can finish even if a newer snapshot replaces that one. Used on the loop lane; chunks are
 * read on the storage lane, where they do not wait for a snapshot that is being written.
 *
 * @param <M> the core's messages
 */
final class SnapshotSender<M> {

    /** The number of bytes sent in response to one request. */
    static final int WINDOW_BYTES = 2 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSender.class);
    private static final int CHUNK_BYTES_MAX = 256 << 10;

    /**
     * The timeout of a transfer once the peer has requested the last bytes of the snapshot. It is
     * long because peers that run older releases send nothing while they install the snapshot.
     */
    static final long INSTALL_NANOS = 60 * TransferTimer.TIMEOUT_NANOS;

    /**
     * After a new snapshot has cancelled the export of a checkpoint, further snapshots are
     * postponed for this long, so that the waiting peer has time to start fetching the new one.
     */
    private static final long RESTART_NANOS = 2 * TransferTimer.TIMEOUT_NANOS;

    /** The snapshot in the form that the peer fetches, and its open file. */
    private record Stream(SnapshotInfo info, SnapshotStore.Held file) {}

    private static final class Outgoing {
        private final SnapshotInfo snapshot;
        private final Bytes announcement;
        private final TransferTimer timer;

        /**
         * The opened snapshot to send; null while a checkpoint is still being exported as a stream.
         */
        private @Nullable Stream stream;

        /**
         * Whether the peer's last request asked for bytes, and did not just report that it is
         * installing.
         */
        private boolean fetching;

        private boolean lastWindowRequested;

        /**
         * The offset of the requested window of snapshot bytes whose read is queued or running on
         * the storage lane; -1 if there is none.
         */
        private final AtomicLong queuedOffset = new AtomicLong(-1);

        Outgoing(SnapshotInfo snapshot, Bytes announcement, long nowNanos) {
            this.snapshot = snapshot;
            this.announcement = announcement;
            this.timer = new TransferTimer(nowNanos);
        }

        boolean isTimedOut(long nowNanos, boolean mayBeOldPeer) {
            return (lastWindowRequested && mayBeOldPeer)
                    ? timer.silentNanos(nowNanos) > INSTALL_NANOS
                    : timer.isTimedOut(nowNanos);
        }
    }

    private final SnapshotStore store;
    private final Lanes lanes;
    private final Outbox<M> outbox;
    private final int chunkBytes;
    private final Loop<M> loop;
    private final Permits.Holder permit;
    private final boolean mayHaveOldPeers;
    private final Map<NodeId, Outgoing> transfers = new TreeMap<>();

    /** When each peer was last sent an offer. An entry is removed when the next offer is due. */
    private final Map<NodeId, Long> offeredNanos = new TreeMap<>();

    /** The files that are open, including those whose closing is queued. */
    private final Queue<SnapshotStore.Held> files = new ConcurrentLinkedQueue<>();

    /**
     * When a new snapshot last cancelled an export; cleared once {@link #RESTART_NANOS} have
     * passed.
     */
    private OptionalLong brokenNanos = OptionalLong.empty();

    SnapshotSender(
            SnapshotStore store,
            Lanes lanes,
            Outbox<M> outbox,
            EngineContext context,
            Loop<M> loop,
            Permits.Holder permit) {
        int payloadBytesMax = context.transport().payloadBytesMax();
        this.mayHaveOldPeers = context.host().isEmpty();
        this.permit = permit;
        this.store = store;
        this.lanes = lanes;
        this.outbox = outbox;
        this.chunkBytes =
                Math.min(CHUNK_BYTES_MAX, payloadBytesMax - HostMessages.CHUNK_OVERHEAD_BYTES);
        Invariant.check(chunkBytes > 0, "no chunk fits a payload of %d bytes", payloadBytesMax);
        this.loop = loop;
    }

    /** Offers a snapshot, unless a transfer to that peer is in progress. */
    void offer(NodeId to, SnapshotInfo snapshot, Bytes announcement) {
        if (transfers.containsKey(to)) {
            return;
        }
        Outgoing outgoing = new Outgoing(snapshot, announcement, lanes.nanoTime());
        transfers.put(to, outgoing);
        offerIfDue(to, outgoing);
    }

    /**
     * Offers the snapshot to the peer, at most once per retry interval. The offer is repeated
     * throughout the transfer, so that the peer's core knows that the transfer is still running.
     * The interval also applies from one transfer to the next, so a peer that cannot accept a
     * snapshot is not flooded with offers.
     */
    private void offerIfDue(NodeId to, Outgoing outgoing) {

        if (outgoing.stream == null && isCurrent(outgoing.snapshot) && permit.tryAcquire()) {
            outgoing.stream = open(outgoing.snapshot);
            if (store.isExporting()) {
                outgoing.timer.onProgress(lanes.nanoTime());
            }
        }
        if (outgoing.stream != null && offeredNanos.putIfAbsent(to, lanes.nanoTime()) == null) {
            outbox.send(
                    Channel.BULK,
                    to,
                    HostMessages.OFFER,
                    HostMessages.offer(
                            new HostMessages.Offer(outgoing.stream.info(), outgoing.announcement)));
        }
    }

    /**
     * Opens the snapshot for a transfer. Returns null if it is a checkpoint that has not been
     * exported as a stream yet, or if it has just been replaced.
     */
    private @Nullable Stream open(SnapshotInfo snapshot) {
        SnapshotInfo info = store.transferable().orElse(null);
        if (info == null || info.position() != snapshot.position()) {
            return null;
        }
        try {
            SnapshotStore.Held file = store.hold(info);
            files.add(file);
            return new Stream(info, file);
        } catch (IOException replaced) {
            return null;
        }
    }

    private boolean isCurrent(SnapshotInfo snapshot) {
        return store.current().equals(Optional.of(snapshot));
    }

    /**
     * Whether a peer is fetching the bytes of a snapshot. This is called for every batch, so it
     * allocates nothing while there is no transfer.
     */
    boolean isFetched() {
        return !transfers.isEmpty()
                && transfers.values().stream().anyMatch(outgoing -> outgoing.fetching);
    }

    /**
     * Whether any peer still needs bytes. A peer that has them all does not count, since its
     * install may take long.
     */
    boolean isSending() {
        return !transfers.isEmpty()
                && transfers.values().stream()
                        .anyMatch(outgoing -> outgoing.fetching || !outgoing.lastWindowRequested);
    }

    boolean isIdle() {
        return transfers.isEmpty() && brokenNanos.isEmpty();
    }

    /**
     * Called when a new snapshot replaces the current one, which cancels any export of the old
     * checkpoint as a stream. If a transfer was waiting for that export, further snapshots are
     * postponed for {@link #RESTART_NANOS}.
     */
    void onReplaced() {
        if (isAwaitingExport()) {
            brokenNanos = OptionalLong.of(lanes.nanoTime());
        }
    }

    /**
     * Whether new snapshots must wait, because they would cancel the export of a checkpoint that is
     * still needed. It may be needed by a transfer that has no file yet or is about to begin, by a
     * repair, or by an engine change.
     */
    boolean isExportNeeded() {
        return brokenNanos.isPresent()
                || (store.isExporting() && (transfers.isEmpty() || isAwaitingExport()));
    }

    private boolean isAwaitingExport() {
        return transfers.values().stream().anyMatch(outgoing -> outgoing.stream == null);
    }

    void onFetch(NodeId from, HostMessages.Fetch fetch) {
        Outgoing outgoing = transfers.get(from);
        if (outgoing == null || outgoing.snapshot.position() != fetch.position()) {
            withdraw(from, fetch.position());
            return;
        }
        Stream stream = outgoing.stream;
        long offset = fetch.offset();
        if (stream == null
                || !outbox.maySendTo(from)
                || offset < 0
                || offset > stream.info().size()) {
            return;
        }
        outgoing.timer.onProgress(lanes.nanoTime());
        outgoing.fetching = offset < stream.info().size();
        if (outgoing.fetching) {
            outgoing.lastWindowRequested = offset + WINDOW_BYTES >= stream.info().size();
            if (outgoing.queuedOffset.getAndSet(offset) != offset) {
                lanes.storage(() -> serve(from, outgoing, stream, offset));
            }
        }
    }

    private void serve(NodeId to, Outgoing outgoing, Stream stream, long offset) {
        Attempt.run(
                () -> sendWindow(to, stream, offset),
                failure -> loop.onLoop(() -> onUnreadable(to, outgoing, failure)));
        outgoing.queuedOffset.compareAndSet(offset, -1);
    }

    private void sendWindow(NodeId to, Stream stream, long from) throws IOException {
        long end = Math.min(stream.info().size(), from + WINDOW_BYTES);
        long offset = from;
        while (offset < end) {
            int size = (int) Math.min(chunkBytes, end - offset);
            Bytes bytes = stream.file().read(offset, size);
            Invariant.check(
                    !bytes.isEmpty() && bytes.size() <= size,
                    "the store returned %d bytes of a snapshot, but %d were requested",
                    bytes.size(),
                    size);
            HostMessages.Chunk chunk =
                    new HostMessages.Chunk(stream.info().position(), offset, bytes);
            outbox.sendChunk(to, HostMessages.chunk(chunk));
            offset += bytes.size();
        }
    }

    private void onUnreadable(NodeId to, Outgoing outgoing, Throwable failure) {
        if (transfers.get(to) == outgoing) {
            long position = outgoing.snapshot.position();
            LOG.warn(
                    "the snapshot at position {} cannot be read for node {}: {}",
                    position,
                    to,
                    failure.getMessage());
            withdraw(to, position);
            onEnd(to, position, false);
        }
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
        Stream stream = outgoing.stream;
        if (stream != null) {
            // Closing the file deletes it if a newer snapshot has replaced it, and deleting a large
            // file is slow.
            lanes.background(() -> close(stream.file()));
        }
        loop.step(new Input.SnapshotSent<>(from, outgoing.snapshot, complete));
    }

    void onTick() {
        long now = lanes.nanoTime();
        if (brokenNanos.isPresent() && now - brokenNanos.getAsLong() > RESTART_NANOS) {
            brokenNanos = OptionalLong.empty();
        }
        offeredNanos.values().removeIf(offered -> now - offered > TransferTimer.RETRY_NANOS);
        Map<NodeId, Outgoing> over = new TreeMap<>();
        transfers.forEach(
                (to, outgoing) -> {
                    boolean isReplaced = outgoing.stream == null && !isCurrent(outgoing.snapshot);
                    // A peer that has been silent for the whole timeout does not count as fetching:
                    // a fetching peer would have repeated its request long before.
                    outgoing.fetching &= !outgoing.timer.isTimedOut(now);
                    if (isReplaced || outgoing.isTimedOut(now, mayHaveOldPeers)) {
                        over.put(to, outgoing);
                    } else {
                        offerIfDue(to, outgoing);
                    }
                });
        over.forEach((to, outgoing) -> onEnd(to, outgoing.snapshot.position(), false));
    }

    private void close(SnapshotStore.Held file) {
        files.remove(file);
        try {
            file.close();
        } catch (IOException e) {
            LOG.warn("a snapshot that was sent stays until the next start: {}", e.getMessage());
        }
    }

    /** Closes all files. Call it after the lanes are closed. */
    void close() {
        files.forEach(this::close);
    }
}
