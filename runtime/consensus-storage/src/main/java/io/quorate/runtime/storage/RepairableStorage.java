package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.LogFormat;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.damage.LogScrub;
import io.quorate.runtime.storage.damage.RedundantFiles;
import io.quorate.runtime.storage.snapshot.SnapshotScrub;
import io.quorate.runtime.storage.wal.GroupLog;
import io.quorate.runtime.storage.wal.WalLanes;
import io.quorate.support.DirectoryLock;
import java.io.IOException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A {@link WalStorage} that also keeps the redundant data for its own repair. When it is opened, it restores damaged
 * metadata files from their copies, and tolerates a snapshot whose state is damaged. Other damage requires a repair
 * through {@link DamagedStorage}.
 */
public final class RepairableStorage implements Holdings {

    private final Disk disk;
    private final WalStorage storage;
    private final RedundantFiles redundancy;
    private final LogScrub logScrub;
    private final SnapshotScrub snapshotScrub;

    private RepairableStorage(Disk disk, WalStorage storage, RedundantFiles redundancy) {
        this.disk = disk;
        this.storage = storage;
        this.redundancy = redundancy;
        this.logScrub = new LogScrub(disk, storage::manifest, redundancy);
        this.snapshotScrub = new SnapshotScrub(disk, storage::snapshotStores);
    }

    /**
     * Opens a storage as {@link WalStorageProvider#open} does.
     *
     * @param repaired receives a message for each file that is restored from its copy
     */
    public static RepairableStorage open(StorageContext context, LogFormats formats, Consumer<String> repaired) {
        try {
            FileDisk files = FileDisk.in(context.directory());
            DirectoryLock lock = DirectoryLock.acquire(files.directory());
            Disk disk = new RereadingDisk(files);
            RedundantFiles redundancy = new RedundantFiles(disk, formats::byLog, repaired);
            return new RepairableStorage(disk, WalStorageProvider.open(disk, context, redundancy, lock), redundancy);
        } catch (IOException e) {
            throw WalStorageProvider.failed(context, "cannot be opened", e);
        }
    }

    /** Opens a storage without its own threads, like {@link WalStorage#open(Disk, StorageContext, Executor, UUID)}. */
    public static RepairableStorage open(
            Disk files,
            StorageContext context,
            Executor lane,
            UUID opening,
            LogFormats formats,
            Consumer<String> repaired) {
        Disk disk = new RereadingDisk(files);
        RedundantFiles redundancy = new RedundantFiles(disk, formats::byLog, repaired);
        WalLanes lanes = WalLanes.of(lane);
        return new RepairableStorage(
                disk, WalStorage.open(disk, context, lanes, opening, redundancy, () -> {}), redundancy);
    }

    /** The storage for the engine. The caller closes it. */
    public Storage storage() {
        return storage;
    }

    WalStorage wal() {
        return storage;
    }

    Disk disk() {
        return disk;
    }

    /**
     * Fails the log if its folder is gone, and returns whether it is still there. Internal.
     *
     * @hidden
     */
    public boolean checkFolder() {
        return storage.lane().checkFolder();
    }

    /** Makes the outlines (the records without their commands) of all records so far durable. */
    public void syncOutlines() throws IOException {
        redundancy.headers().throwIfFailed();
        redundancy.outlines().sync();
    }

    /**
     * Checks the metadata files, the next segment, and the next part of each snapshot. A damaged snapshot is reported
     * through {@link SnapshotStore#isDamaged}. Calls must not overlap.
     *
     * @return the number of bytes checked
     * @throws ConsensusException with {@link ConsensusError.Corrupt} if the log is damaged
     */
    public long scrub() throws IOException {
        redundancy.copies().restore();
        return snapshotScrub.step() + logScrub.step();
    }

    /** Whether the snapshot of any log is known to be damaged. */
    public boolean hasDamagedSnapshot() {
        return storage.snapshotStores().stream().anyMatch(SnapshotStore::isDamaged);
    }

    @Override
    public SortedMap<Integer, LogFormat> formats() {
        return redundancy.formats();
    }

    @Override
    public long firstLsn(int log) {
        return storage.records(log).map(GroupLog::firstLsn).orElse(1L);
    }

    @Override
    public long lastLsn(int log) {
        return storage.records(log).map(GroupLog::durableLsn).orElse(0L);
    }

    @Override
    public Optional<Bytes> record(int log, long lsn) {
        try {
            return storage.records(log).map(records -> records.read(lsn));
        } catch (IllegalArgumentException | ConsensusException releasedOrDamaged) {
            return Optional.empty();
        }
    }

    @Override
    public SnapshotStore snapshots(int log) {
        return storage.snapshots(log);
    }
}
