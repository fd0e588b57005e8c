package io.quorate.backup.schedule;

import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.LogName;
import io.quorate.backup.archive.SnapshotName;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How far an archive can be restored: to its newest snapshot, and on through the log without a gap. Thread-safe; only
 * {@link #update} blocks.
 */
final class Frontier {
    private @Nullable SnapshotName snapshot;
    private long position;
    private long positionMillis;
    private boolean hasGap;
    private volatile boolean knowsSnapshots;

    /** Where the frontier stands short of the spool, or -1; and since when. */
    private long stuckAt = -1;

    private final Pause stuck = new Pause();

    /** The latest time at which the replica had no command beyond {@link #position}. */
    private long currentMillis;

    /** @param startMillis counts as a time at which the replica was caught up, until a gap is found */
    Frontier(long startMillis) {
        this.currentMillis = startMillis;
    }

    /** Starts again from the newest complete snapshot, unless the known log leads there. */
    synchronized void setSnapshot(Optional<SnapshotName> newest) {
        knowsSnapshots = true;
        if (newest.equals(snapshot())) {
            return;
        }
        long from = newest.map(SnapshotName::position).orElse(0L);
        if (snapshot == null || from < snapshot.position() || from > position) {
            snapshot = newest.orElse(null);
            restart();
        }
        snapshot = newest.orElse(null);
        hasGap = false;
    }

    /** Forgets the log, so that the next {@link #update} looks at it again. */
    synchronized void restart() {
        position = snapshot().map(SnapshotName::position).orElse(0L);
        positionMillis = snapshot().map(SnapshotName::timeMillis).orElse(0L);
    }

    synchronized Optional<SnapshotName> snapshot() {
        return Optional.ofNullable(snapshot);
    }

    /** Whether the newest snapshot has all commands up to a position. */
    synchronized boolean hasSnapshotOf(long needed) {
        return snapshot != null && snapshot.position() >= needed;
    }

    synchronized long position() {
        return position;
    }

    /** Whether commands are missing that no replica supplies, so that only a snapshot helps. */
    synchronized boolean hasGap() {
        return hasGap;
    }

    synchronized void extend(LogName stored) {
        if (snapshot != null && stored.continues(position)) {
            position = stored.last();
            positionMillis = stored.timeMillis();
        }
    }

    /**
     * Looks for objects that the replica's uploads and releases have not passed on.
     *
     * @param spooledAfter the replica can supply only the commands after this position
     * @param patienceMillis how long the frontier must stand still before that for a gap
     */
    void update(Archive archive, long spooledAfter, long nowMillis, long patienceMillis) throws IOException {
        assumeSnapshot(archive);
        Optional<SnapshotName> base = snapshot();
        if (base.isPresent() && position() < spooledAfter) {
            archive.listLog(position() + 1, name -> {
                extend(name);
                return position() < spooledAfter;
            });
        }
        synchronized (this) {
            boolean isShort = base.isPresent() && base.equals(snapshot()) && position < spooledAfter;
            if (!isShort || stuckAt != position) {
                stuckAt = isShort ? position : -1;
                stuck.begin(nowMillis);
            }
            hasGap = isShort && stuck.isOver(nowMillis, patienceMillis);
            if (isShort) {
                currentMillis = positionMillis;
            }
        }
    }

    /** Trusts the newest name until the first survey, which may wait for another group's upload. */
    private void assumeSnapshot(Archive archive) throws IOException {
        if (knowsSnapshots) {
            return;
        }
        Optional<SnapshotName> newest = archive.snapshots().stream().reduce((older, newer) -> newer);
        synchronized (this) {
            if (!knowsSnapshots) {
                setSnapshot(newest);
            }
        }
    }

    /** Notes that the replica has no command beyond the frontier. */
    synchronized void onCaughtUp(long nowMillis) {
        currentMillis = nowMillis;
        hasGap = false;
    }

    /** For how long a replica that has reached {@code needed} has been ahead of the frontier. */
    synchronized long ageMillis(long needed, long nowMillis) {
        return position >= needed ? 0 : Math.max(0, nowMillis - Math.max(positionMillis, currentMillis));
    }
}
