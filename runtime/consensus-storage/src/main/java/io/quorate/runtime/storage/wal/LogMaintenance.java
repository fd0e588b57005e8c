package io.quorate.runtime.storage.wal;

import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.storage.file.Ballast;
import io.quorate.support.QueuedOnce;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * The background work of a {@code WalStorage}: it creates the spare segment, and reclaims the segments that no group
 * needs. Any thread may request the work, which runs on the {@link WalLanes#files} executor. An error in it fails the
 * log.
 */
public final class LogMaintenance {

    private final SegmentFiles files;
    private final GroupLogs groups;
    private final CommitLane lane;
    private final Ballast ballast;
    private final Executor filesLane;
    private final boolean isShared;
    private final Relocation relocation;
    private final IdleWatch idleWatch;
    private final QueuedOnce preparing;
    private final QueuedOnce reclaiming;

    /**
     * Whether to remove unneeded segments after the next commit, for example because the last attempt found the disk
     * too full for a new manifest.
     */
    private volatile boolean reclaimDue;

    public LogMaintenance(SegmentFiles files, GroupLogs groups, CommitLane lane, Ballast ballast, WalLanes lanes) {
        this.files = files;
        this.groups = groups;
        this.lane = lane;
        this.ballast = ballast;
        this.filesLane = lanes.files();
        this.isShared = files.manifest().isShared();
        this.relocation = new Relocation(files, lane);
        this.preparing = new QueuedOnce(filesLane, () -> run(files::prepare));
        this.reclaiming = new QueuedOnce(filesLane, () -> run(this::reclaim));
        this.idleWatch = new IdleWatch(lanes.filesLater(), () -> inBackground(this::removeRetired));
    }

    /** Queues the maintenance that is due after a group commit to the log. Does not wait for file I/O. */
    public void afterCommit() {
        idleWatch.onCommit();
        boolean wantsSpare = files.wantsSpare();
        if (wantsSpare) {
            prepareSoon();
        }
        if (reclaimDue || (wantsSpare && isShared) || relocation.hasFinishedStep()) {
            reclaimDue = false;
            reclaimSoon();
        }
    }

    /** Queues the creation of a spare segment. */
    public void prepareSoon() {
        preparing.request();
    }

    /** Queues the removal of the segments that no group needs. */
    public void reclaimSoon() {
        reclaiming.request();
    }

    private void reclaim() throws IOException {
        // Read the active segment before looking at the logs. A log that is empty or not yet
        // created at that point can only write to this segment or a later one.
        long needed = files.range().active();
        GroupLogs.Listing listing = groups.list();
        for (GroupLog log : listing.logs()) {
            if (listing.isDestroyed(log)) {
                // Release the destroyed log's records once more: its last records may still have
                // been waiting for disk space when it was destroyed.
                log.release(log.durableLsn() + 1);
            }
            needed = Math.min(needed, log.oldestSegment());
        }
        if (needed > files.range().first()) {
            releaseBefore(needed, listing);
        }
        if (isShared && relocation.step(listing.logs())) {
            reclaimSoon();
        }
    }

    private void releaseBefore(long first, GroupLogs.Listing listing) throws IOException {
        // Read each log's first LSN only now, after the first needed segment was chosen. That
        // guarantees that the removed segments hold no record at or above these LSNs.
        SortedMap<Integer, Long> released = new TreeMap<>();
        for (GroupLog log : listing.logs()) {
            if (!listing.isDestroyed(log) || !log.endsBefore(first)) {
                released.put(log.group(), log.firstLsn());
            }
        }
        try {
            ballast.write(() -> files.releaseBefore(first, released));
            idleWatch.begin();
        } catch (DiskFullException e) {
            reclaimDue = true;
            return;
        }
        for (int group : listing.destroyed()) {
            if (!released.containsKey(group)) {
                groups.drop(group);
            }
        }
        removeObsolete();
    }

    private void removeRetired() throws IOException {
        files.discardRetired();
        removeObsolete();
    }

    /**
     * Removes one file in each task. A snapshot may release gigabytes at once, and the creation of the next spare
     * segment must not wait until all of them are removed.
     */
    private void removeObsolete() throws IOException {
        if (files.removeObsolete()) {
            inBackground(this::removeObsolete);
        }
    }

    private void inBackground(FileTask task) {
        filesLane.execute(() -> run(task));
    }

    private void run(FileTask task) {
        if (lane.failure() != null) {
            return;
        }
        try {
            task.run();
        } catch (IOException e) {
            lane.fail("the files of the log cannot be changed: " + e);
        } catch (RuntimeException | Error e) {
            lane.fail("the files of the log cannot be changed: " + e);
            throw e;
        }
    }
}
