package io.quorate.runtime.repair;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Completes the plan of one log. It searches the logs of all peers for the missing commands; if
 * they have none of them, it fetches a snapshot that makes them unnecessary.
 */
final class PeerSearch {

    private static final long REPEAT_NANOS = 300_000_000L;

    /** The time for a silent peer to deliver commands, which cost less than a snapshot. */
    private static final long PATIENCE_NANOS = 3_000_000_000L;

    private static final long REST_NANOS_MAX = 120_000_000_000L;

    /**
     * The search in the log of one peer. At the end it rests, longer each time, and begins again.
     * Meanwhile it asks only for a snapshot, which costs the peer no read.
     */
    private static final class Cursor {
        private long lsn;
        private long dueNanos;
        private long pauseNanos = REPEAT_NANOS;
        private boolean hasEnded;
        private boolean isResting;
        private long endNanos;
        private long restNanos;

        void rest(long now) {
            if (!isResting) {
                isResting = true;
                endNanos = now;
                restNanos = Math.min(Math.max(REPEAT_NANOS, 2 * restNanos), REST_NANOS_MAX);
            }
        }
    }

    private final RepairPlan plan;
    private final RepairLink link;
    private final Consumer<String> progress;
    private final Map<NodeId, Cursor> cursors = new TreeMap<>();
    private @Nullable SnapshotFetch fetch;
    private String fetchedSnapshot = "";
    private long gainNanos;

    PeerSearch(RepairPlan plan, RepairLink link, List<NodeId> peers, Consumer<String> progress) {
        this.plan = plan;
        this.link = link;
        this.progress = progress;
        this.gainNanos = link.lanes().nanoTime();
        for (NodeId peer : peers) {
            Cursor cursor = new Cursor();
            cursor.dueNanos = gainNanos;
            cursors.put(peer, cursor);
        }
    }

    RepairPlan plan() {
        return plan;
    }

    /** The data that came from peers, for people. */
    List<String> fetched() {
        int count = plan.fetchedCount();
        return Stream.of(
                        count == 0
                                ? ""
                                : count + (count == 1 ? " command" : " commands") + " from peers",
                        fetchedSnapshot)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    boolean isFetchingSnapshot() {
        return fetch != null;
    }

    /** Sends the requests that are due. */
    void advance() {
        SnapshotFetch running = fetch;
        if (running != null) {
            onSnapshot(running.from(), () -> advance(running));
        } else if (!plan.isComplete()) {
            cursors.forEach(this::ask);
        }
    }

    private void advance(SnapshotFetch running) throws IOException {
        if (running.advance()) {
            fetchedSnapshot = running.toString();
            fetch = null;
            plan.renew();
            endRests();
        }
    }

    private void ask(NodeId peer, Cursor cursor) {
        long now = link.lanes().nanoTime();
        if (now - cursor.dueNanos >= 0) {
            cursor.dueNanos = now + REPEAT_NANOS;
            cursor.isResting &= cursor.lsn == 0 && now - cursor.endNanos < cursor.restNanos;
            link.send(
                    peer,
                    new RepairMessage.Search(
                            plan.log(),
                            cursor.lsn,
                            wantsSnapshot() ? plan.snapshotMin() : 0,
                            cursor.isResting ? List.of() : plan.missingRuns()));
        }
    }

    private boolean wantsSnapshot() {
        long ended = cursors.values().stream().filter(cursor -> cursor.hasEnded).count();
        return plan.lacksSnapshot()
                || ended == cursors.size()
                || (ended > 0 && link.lanes().nanoTime() - gainNanos > PATIENCE_NANOS);
    }

    void take(NodeId from, RepairMessage message) throws IOException {
        Cursor cursor = cursors.get(from);
        SnapshotFetch running = fetch;
        if (cursor == null || message.log() != plan.log()) {
            return;
        }
        if (running != null && message instanceof RepairMessage.Piece piece) {
            onSnapshot(from, () -> running.take(from, piece));
        } else if (running == null
                && message instanceof RepairMessage.Found found
                && found.fromLsn() == cursor.lsn) {
            takeCommands(cursor, found);
            found.snapshot()
                    .filter(
                            offer ->
                                    !plan.isComplete()
                                            && wantsSnapshot()
                                            && offer.position() >= plan.snapshotMin())
                    .ifPresent(offer -> onSnapshot(from, () -> begin(from, offer)));
        }
    }

    private void takeCommands(Cursor cursor, RepairMessage.Found found) throws IOException {
        long now = link.lanes().nanoTime();
        for (Map.Entry<CommandId, Bytes> command : found.commands().entrySet()) {
            if (plan.take(command.getKey(), command.getValue())) {
                gainNanos = now;
                endRests();
            }
        }
        cursor.lsn = found.nextLsn();
        cursor.dueNanos = now;
        if (cursor.lsn == 0) {
            gainNanos = cursor.hasEnded ? gainNanos : now;
            cursor.hasEnded = true;
            cursor.rest(now);
            cursor.dueNanos += cursor.pauseNanos;
            cursor.pauseNanos = Math.min(2 * cursor.pauseNanos, PATIENCE_NANOS);
        }
    }

    /** A search names only the first missing commands, so a gain may bring up others. */
    private void endRests() {
        cursors.values().forEach(cursor -> cursor.restNanos = 0);
    }

    private void begin(NodeId from, SnapshotInfo offer) throws IOException {
        fetch = new SnapshotFetch(link, from, plan, offer);
        progress.accept("fetches " + fetch + ", " + offer.size() + " bytes");
    }

    private interface Step {
        void run() throws IOException;
    }

    /** A snapshot that fails is dropped, and other peers get their turn first. */
    private void onSnapshot(NodeId from, Step step) {
        try {
            step.run();
        } catch (IOException e) {
            progress.accept("gives up the snapshot of node " + from + ": " + e.getMessage());
            Objects.requireNonNull(cursors.get(from)).dueNanos =
                    link.lanes().nanoTime() + 2 * PATIENCE_NANOS;
            if (fetch != null) {
                fetch.close();
                fetch = null;
            }
        }
    }
}
