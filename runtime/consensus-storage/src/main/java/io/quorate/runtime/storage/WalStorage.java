package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.storage.file.Ballast;
import io.quorate.runtime.storage.snapshot.FileSnapshotStore;
import io.quorate.runtime.storage.snapshot.SnapshotStores;
import io.quorate.runtime.storage.wal.CommitLane;
import io.quorate.runtime.storage.wal.FolderWatch;
import io.quorate.runtime.storage.wal.GroupLog;
import io.quorate.runtime.storage.wal.GroupLogs;
import io.quorate.runtime.storage.wal.LogMaintenance;
import io.quorate.runtime.storage.wal.Manifest;
import io.quorate.runtime.storage.wal.NoteFile;
import io.quorate.runtime.storage.wal.Redundancy;
import io.quorate.runtime.storage.wal.SegmentFiles;
import io.quorate.runtime.storage.wal.WalLanes;
import io.quorate.runtime.storage.wal.WalLog;
import io.quorate.support.Burst;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/**
 * A write-ahead log for all groups of a node, and their snapshots, on a {@link Disk}.
 *
 * <p>The records of all groups share one sequence of segments, and one sync covers all records that arrived during the
 * previous sync. Appended records are held in memory until they are synced. This class does not limit their number,
 * because a protocol core cannot undo the step that produced an append. Instead, the host that runs the core limits the
 * pending work.
 *
 * <p>A segment is removed when no group needs a record in it. So a group that rarely writes retains all segments since
 * its oldest record, except in a {@link SharedStorage}, where {@code Relocation} copies such records to the end of the
 * log.
 *
 * <p>A failed write or sync fails the storage permanently: listeners are notified, and every append is refused. A full
 * disk is not a failure, nor is a lack of file descriptors. Segments are preallocated, and when the current one is
 * full, records wait until there is space for the next one.
 */
public final class WalStorage implements Storage {

    private final SegmentFiles files;
    private final CommitLane lane;
    private final GroupLogs groups;
    private final LogMaintenance maintenance;
    private final Executor commitAndWait;
    private final boolean isShared;
    private final Disk disk;
    private final FolderWatch folder;
    private final Ballast ballast;
    private final UUID incarnation;
    private final UUID opening;
    private final Runnable onClose;

    /** The open logs. Changed under this object's lock. */
    private final Map<Integer, WalLog> open = new ConcurrentHashMap<>();

    private final ConcurrentNavigableMap<Integer, FileSnapshotStore> snapshots;

    private boolean closed;

    private WalStorage(
            Disk disk, StorageContext context, WalFiles.Opened opened, WalLanes lanes, UUID opening, Runnable onClose) {
        this.disk = disk;
        this.folder = new FolderWatch(disk);
        this.ballast = new Ballast(disk);
        this.opening = opening;
        this.files = opened.files();
        this.incarnation = files.manifest().identity().incarnation();
        this.groups = new GroupLogs(opened.groups());
        this.snapshots = new ConcurrentSkipListMap<>(opened.snapshots());
        this.lane = new CommitLane(
                lanes,
                opened.writer(),
                folder,
                WalStorageProvider.batchBytes(
                        context.settings(), Runtime.getRuntime().maxMemory()),
                this::afterCommit);
        this.commitAndWait = lanes.commitAndWait();
        this.isShared = files.manifest().isShared();
        this.maintenance = new LogMaintenance(files, groups, lane, ballast, lanes);
        this.onClose = onClose;
    }

    /**
     * Opens a storage without its own threads, and creates it if there is none.
     *
     * @param disk used by nothing else; not closed here
     * @param context its settings are those of {@link WalStorageProvider}; its directory is not used
     * @param walLane runs one task at a time, in order; writes, syncs and calls listeners
     * @throws ConsensusException as {@link WalStorageProvider#open} does
     */
    public static WalStorage open(Disk disk, StorageContext context, Executor walLane) {
        return open(disk, context, walLane, UUID.randomUUID());
    }

    /**
     * Like {@link #open(Disk, StorageContext, Executor)}, but takes an ID instead of generating a random one, so it is
     * deterministic.
     *
     * @param opening the value of {@link Storage#opening}; if the storage is new, also that of
     *     {@link Storage#incarnation}
     */
    public static WalStorage open(Disk disk, StorageContext context, Executor walLane, UUID opening) {
        return open(disk, context, WalLanes.of(walLane), opening, Redundancy.NONE, () -> {});
    }

    /**
     * Opens or creates a storage.
     *
     * @param onClose runs when the storage is closed
     */
    static WalStorage open(
            Disk disk, StorageContext context, WalLanes lanes, UUID opening, Redundancy redundancy, Runnable onClose) {
        try {
            WalFiles.Opened opened = WalFiles.open(disk, context, opening, redundancy);
            WalStorage storage = new WalStorage(disk, context, opened, lanes, opening, onClose);
            storage.maintenance.prepareSoon();
            return storage;
        } catch (IOException e) {
            throw new ConsensusException(
                    new ConsensusError.StorageFailed(disk.description() + " cannot be opened: " + e), e);
        }
    }

    /**
     * Removes all files of a closed storage. Internal.
     *
     * @hidden
     */
    public static void destroy(Disk disk) throws IOException {
        WalFiles.destroy(disk);
    }

    @Override
    public UUID incarnation() {
        return incarnation;
    }

    @Override
    public UUID opening() {
        return opening;
    }

    @Override
    public synchronized ReplicaLog openLog(int group, LogListener listener) {
        if (closed || open.containsKey(group)) {
            throw new IllegalStateException(
                    closed ? "the storage is closed" : "the log of group " + group + " is open");
        }
        if (group < 0) {
            throw new IllegalArgumentException("group " + group + " is below 0");
        }
        try {
            if (!isShared) {
                files.redundancy().logOpens(files.manifest());
            }
        } catch (IOException e) {
            throw failed("the log of group " + group + " cannot be opened", e);
        }
        GroupLog records = groups.getOrCreate(group);
        WalLog log = new WalLog(records, lane, listener, maintenance::reclaimSoon, () -> closeLog(records));
        open.put(group, log);
        return log;
    }

    /**
     * Commits the last records of a log. In a shared storage on a full disk, they stay queued, since the storage keeps
     * running for the other groups.
     */
    private void closeLog(GroupLog records) {
        if (isShared) {
            awaitDurable(records);
        } else {
            lane.drain();
        }
        open.remove(records.group());
        Invariant.check(
                isShared || lane.failure() != null || records.durableLsn() == records.lastLsn(),
                "a log is closed with record %d, and only %d are durable",
                records.lastLsn(),
                records.durableLsn());
    }

    /** Blocks until a log's records are durable. Returns false if the disk is full, or the log has failed. */
    boolean awaitDurable(GroupLog records) {
        long last = records.lastLsn();
        if (records.durableLsn() < last) {
            commitAndWait.execute(() -> lane.commitUpTo(records, last));
        }
        return records.durableLsn() >= last;
    }

    /** Releases all records of a closed log of a shared storage, and removes its snapshots. */
    void destroy(int group) throws IOException {
        Optional<GroupLog> records;
        FileSnapshotStore store;
        synchronized (this) {
            Invariant.check(isShared && !open.containsKey(group), "log %d is destroyed while it is in use", group);
            records = groups.destroy(group);
            store = snapshots.remove(group);
        }
        if (records.isPresent() && records.get().release(records.get().durableLsn() + 1)) {
            maintenance.reclaimSoon();
        }
        if (store != null) {
            store.destroy();
        }
    }

    /** The numbers of all logs that have records or snapshots, released or not. */
    synchronized SortedSet<Integer> logNumbers() {
        SortedSet<Integer> numbers = groups.numbers();
        numbers.addAll(snapshots.keySet());
        return numbers;
    }

    CommitLane lane() {
        return lane;
    }

    LogMaintenance maintenance() {
        return maintenance;
    }

    SegmentFiles files() {
        return files;
    }

    @Override
    public SnapshotStore snapshots(int group) {
        return snapshots.computeIfAbsent(group, key -> FileSnapshotStore.empty(disk, key, files.redundancy()));
    }

    @Override
    public Optional<Bytes> note(int group) {
        try {
            return NoteFile.read(disk, incarnation, group);
        } catch (IOException e) {
            throw failed("the metadata record of group " + group + " cannot be read", e);
        }
    }

    @Override
    public void putNote(int group, Bytes note) {
        NoteFile.checkSize(note);
        try {
            ballast.write(() -> NoteFile.write(disk, incarnation, group, note, files.redundancy()));
            ballast.fill();
        } catch (DiskFullException e) {
            throw new ConsensusException(
                    new ConsensusError.DiskFull(
                            disk.description() + " has no space for the metadata record of group " + group),
                    e);
        } catch (IOException e) {
            throw failed("the metadata record of group " + group + " cannot be written", e);
        }
    }

    @Override
    public boolean lacksSpace() {
        boolean lacks = files.lacksSpace();
        if (lacks) {
            maintenance.prepareSoon();
        }
        return lacks;
    }

    @Override
    public long spareBytes() {
        return disk.spareBytes();
    }

    @Override
    public void timeSyncs(LongConsumer listener) {
        lane.timeSyncs(listener);
    }

    @Override
    public boolean isRenamable() {
        return true;
    }

    @Override
    public void rename(String engine) {
        try {
            files.rename(engine);
        } catch (DiskFullException e) {
            throw new ConsensusException(
                    new ConsensusError.DiskFull(disk.description() + " has no space for a manifest"), e);
        } catch (IOException e) {
            throw failed("it cannot be given to engine '" + engine + "'", e);
        }
    }

    private ConsensusException failed(String what, IOException e) {
        String detail = folder.loss().orElse(disk.description() + ": " + what + ": " + e);
        return new ConsensusException(new ConsensusError.StorageFailed(detail), e);
    }

    Manifest manifest() {
        return files.manifest();
    }

    Optional<GroupLog> records(int group) {
        return groups.find(group);
    }

    List<FileSnapshotStore> snapshotStores() {
        return new ArrayList<>(snapshots.values());
    }

    private List<WalLog> openLogs() {
        return new ArrayList<>(new TreeMap<>(open).values());
    }

    /** The open logs whose listeners must be notified of durable records or of a failure. */
    private List<WalLog> logsToNotify() {
        List<WalLog> logs = new ArrayList<>();
        for (GroupLog records = lane.pollAdvanced(); records != null; records = lane.pollAdvanced()) {
            WalLog log = open.get(records.group());
            if (log != null) {
                logs.add(log);
            }
        }
        return lane.failure() == null ? logs : openLogs();
    }

    private void afterCommit() {
        try {
            Burst.run(this::notifyListeners);
        } finally {
            maintenance.afterCommit();
        }
    }

    private void notifyListeners() {
        RuntimeException thrown = null;
        for (WalLog log : logsToNotify()) {
            try {
                log.notifyListener();
            } catch (RuntimeException e) {
                thrown = e;
            }
        }
        if (thrown != null) {
            throw thrown;
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        for (WalLog log : openLogs()) {
            log.close();
        }
        lane.close();
        try {
            SnapshotStores.closeAll(snapshotStores());
            files.close();
        } catch (IOException e) {
            // All records are durable, or the log has already failed, so no data is at risk.
            lane.fail("the files of the log cannot be closed: " + e);
        } finally {
            onClose.run();
        }
    }
}
