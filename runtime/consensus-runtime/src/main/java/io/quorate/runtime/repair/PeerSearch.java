package io.quorate.runtime.repair;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.transfer.SnapshotFetcher;
import io.quorate.runtime.transfer.TransferTimer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches what one log is missing. It searches the logs of all peers for the missing commands. If no peer has them, it
 * fetches a snapshot that covers them.
 */
final class PeerSearch<P extends Missing> {

    private static final long RETRY_NANOS = 300_000_000L;

    /**
     * The longest delay between retries of a request. The delay grows, since each retry makes a slow peer search its
     * log again.
     */
    private static final long RETRY_NANOS_MAX = 4 * RETRY_NANOS;

    /** How long to wait for commands from an unresponsive peer before fetching a snapshot, which costs more. */
    private static final long PEER_TIMEOUT_NANOS = 3_000_000_000L;

    private static final long BACKOFF_NANOS_MAX = 120_000_000_000L;

    /**
     * The progress of the search in one peer's log. After reaching the end of that log, the search backs off
     * exponentially and then restarts. During the back-off it requests only a snapshot, which does not make the peer
     * read its log.
     */
    private static final class Cursor {
        private long lsn;
        private long dueNanos;
        private long retryNanos = RETRY_NANOS;
        private long pauseNanos = RETRY_NANOS;
        private boolean hasEnded;
        private boolean isBackingOff;
        private long endNanos;
        private long backoffNanos;

        void backOff(long now) {
            if (!isBackingOff) {
                isBackingOff = true;
                endNanos = now;
                backoffNanos = Math.min(Math.max(RETRY_NANOS, 2 * backoffNanos), BACKOFF_NANOS_MAX);
            }
        }
    }

    private final P plan;
    private final RepairLink link;
    private final Consumer<String> progress;
    private final TransferTimer timer;
    private final Map<NodeId, Cursor> cursors = new TreeMap<>();
    private @Nullable SnapshotFetcher fetch;
    private String fetchedSnapshot = "";
    private long progressNanos;

    PeerSearch(P plan, RepairLink link, List<NodeId> peers, Consumer<String> progress) {
        this.plan = plan;
        this.link = link;
        this.progress = progress;
        this.progressNanos = link.lanes().nanoTime();
        this.timer = new TransferTimer(progressNanos);
        for (NodeId peer : peers) {
            Cursor cursor = new Cursor();
            cursor.dueNanos = progressNanos;
            cursors.put(peer, cursor);
        }
    }

    P plan() {
        return plan;
    }

    /** Describes the data fetched from peers, for the operator. */
    List<String> fetched() {
        int count = plan.fetchedCount();
        return Stream.of(
                        count == 0 ? "" : count + (count == 1 ? " command" : " commands") + " from peers",
                        fetchedSnapshot)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    boolean isFetchingSnapshot() {
        return fetch != null;
    }

    /** Sends the requests that are due. */
    void advance() {
        SnapshotFetcher running = fetch;
        if (running != null) {
            onSnapshot(running.peer(), () -> advance(running));
        } else if (!plan.isComplete()) {
            cursors.forEach(this::requestIfDue);
        }
    }

    private void advance(SnapshotFetcher running) throws IOException {
        if (running.poll(link.lanes().nanoTime())) {
            fetchedSnapshot = running.toString();
            fetch = null;
            plan.onSnapshotFetched();
            resetBackoffs();
        }
    }

    private void requestIfDue(NodeId peer, Cursor cursor) {
        long now = link.lanes().nanoTime();
        if (now - cursor.dueNanos >= 0) {
            cursor.dueNanos = now + cursor.retryNanos;
            cursor.retryNanos = Math.min(2 * cursor.retryNanos, RETRY_NANOS_MAX);
            cursor.isBackingOff &= cursor.lsn == 0 && now - cursor.endNanos < cursor.backoffNanos;
            link.send(
                    peer,
                    new RepairMessage.Search(
                            plan.log(),
                            cursor.lsn,
                            wantsSnapshot() ? plan.snapshotMin() : 0,
                            cursor.isBackingOff ? List.of() : plan.missingRuns()));
        }
    }

    private boolean wantsSnapshot() {
        long ended = cursors.values().stream().filter(cursor -> cursor.hasEnded).count();
        return plan.lacksSnapshot()
                || ended == cursors.size()
                || (ended > 0 && link.lanes().nanoTime() - progressNanos > PEER_TIMEOUT_NANOS);
    }

    void receive(NodeId from, RepairMessage message) throws IOException {
        Cursor cursor = cursors.get(from);
        SnapshotFetcher running = fetch;
        if (cursor == null || message.log() != plan.log()) {
            return;
        }
        if (running != null && message instanceof RepairMessage.Chunk chunk) {
            onSnapshot(from, () -> running.onChunk(from, chunk));
        } else if (running == null && message instanceof RepairMessage.Found found && found.fromLsn() == cursor.lsn) {
            storeCommands(cursor, found);
            found.snapshot()
                    .filter(offer -> !plan.isComplete() && wantsSnapshot() && offer.position() >= plan.snapshotMin())
                    .ifPresent(offer -> onSnapshot(from, () -> begin(from, offer)));
        }
    }

    private void storeCommands(Cursor cursor, RepairMessage.Found found) throws IOException {
        long now = link.lanes().nanoTime();
        for (Map.Entry<CommandId, Bytes> command : found.commands().entrySet()) {
            if (plan.take(command.getKey(), command.getValue())) {
                progressNanos = now;
                resetBackoffs();
            }
        }
        cursor.lsn = found.nextLsn();
        cursor.dueNanos = now;
        cursor.retryNanos = RETRY_NANOS;
        // During the first pass through a peer's log, each reply counts as progress, even if it has
        // none of the missing commands. Progress postpones the fallback to a snapshot.
        progressNanos = cursor.hasEnded ? progressNanos : now;
        if (cursor.lsn == 0) {
            cursor.hasEnded = true;
            cursor.backOff(now);
            cursor.dueNanos += cursor.pauseNanos;
            cursor.pauseNanos = Math.min(2 * cursor.pauseNanos, PEER_TIMEOUT_NANOS);
        }
    }

    /**
     * Ends the back-off of all searches for missing commands. A request to a peer lists only a limited number of them,
     * lowest positions first, so after any progress the next request may list commands that no peer has searched for
     * yet.
     */
    private void resetBackoffs() {
        cursors.values().forEach(cursor -> cursor.backoffNanos = 0);
    }

    private void begin(NodeId from, SnapshotInfo offer) throws IOException {
        check(fetch == null, "a snapshot at position %d is fetched beside %s", offer.position(), fetch);
        fetch = new SnapshotFetcher(
                from,
                offer,
                plan.snapshots(),
                timer,
                link.transfers(),
                (position, offset) -> link.send(from, new RepairMessage.Fetch(plan.log(), position, offset)));
        progress.accept("fetches " + fetch + ", " + offer.size() + " bytes");
    }

    private interface Step {
        void run() throws IOException;
    }

    /**
     * Runs a step of the snapshot transfer. On failure, aborts the transfer and delays the next request to that peer,
     * so that other peers are tried first.
     */
    private void onSnapshot(NodeId from, Step step) {
        try {
            step.run();
        } catch (IOException e) {
            progress.accept("aborts the snapshot transfer from node " + from + ": " + e.getMessage());
            Objects.requireNonNull(cursors.get(from)).dueNanos = link.lanes().nanoTime() + 2 * PEER_TIMEOUT_NANOS;
            if (fetch != null) {
                fetch.close();
                fetch = null;
            }
        }
    }
}
