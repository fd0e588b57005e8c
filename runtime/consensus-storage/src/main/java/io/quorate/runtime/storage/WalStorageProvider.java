package io.quorate.runtime.storage;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.StorageReport;
import io.quorate.api.internal.DurableFiles;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.wal.Redundancy;
import io.quorate.runtime.storage.wal.WalFormat;
import io.quorate.runtime.storage.wal.WalThreads;
import io.quorate.support.DirectoryLock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/** Keeps everything in files: a {@link WalStorage} on a {@link FileDisk}. */
public final class WalStorageProvider implements StorageProvider {

    static final String SEGMENT_BYTES = "segment_bytes";
    static final String BATCH_BYTES = "batch_bytes";

    /** The setting that enables the repair of a server's damaged files. */
    public static final String REPAIR = "repair";

    /** The setting for the fraction of time that a server spends checking its files for damage in the background. */
    public static final String SCRUB_SHARE = "scrub_share";

    static long segmentBytes(Settings settings) {
        return WalFormat.toSector(settings.size(SEGMENT_BYTES));
    }

    /** A batch is written from one direct buffer, and read into one array at each start. */
    static long batchBytes(Settings settings, long heapBytes) {
        return Math.min(settings.size(BATCH_BYTES), Math.max(4 << 20, heapBytes / 32));
    }

    @Override
    public String name() {
        return "wal";
    }

    @Override
    public String description() {
        return "a write-ahead log on disk: synced data survives everything but the loss of the" + " disk";
    }

    @Override
    public List<Setting> settings() {
        return List.of(
                Setting.size(
                        SEGMENT_BYTES,
                        32 << 20,
                        16 << 10,
                        1 << 30,
                        "The size of a file of the log; a larger record gets a file of its own."),
                Setting.size(
                        BATCH_BYTES,
                        32 << 20,
                        4 << 10,
                        64 << 20,
                        "The most that one sync makes durable, unless one record is larger. A sync covers all that waits, up to the end of the segment. Above 4 MiB, at most 1/32 of the heap is used."),
                Setting.bool(REPAIR, true, "Whether a server repairs damaged files instead of stopping."),
                Setting.fraction(
                        SCRUB_SHARE,
                        0.0005,
                        "The share of its time in which a server checks its files for damage; 0 for none."));
    }

    @Override
    public boolean survivesProcess() {
        return true;
    }

    @Override
    public Storage open(StorageContext context) {
        try {
            FileDisk disk = FileDisk.in(context.directory());
            DirectoryLock lock = DirectoryLock.acquire(disk.directory());
            return open(disk, context, Redundancy.NONE, lock);
        } catch (IOException e) {
            throw failed(context, "cannot be opened", e);
        }
    }

    @Override
    public Storage openForTrial(StorageContext context) {
        try {
            OverlayDisk disk = new OverlayDisk(WalInspection.unused(context.directory()));
            return open(disk, context, Redundancy.NONE, disk::close);
        } catch (IOException e) {
            throw failed(context, "cannot be read", e);
        }
    }

    static WalStorage open(Disk disk, StorageContext context, Redundancy redundancy, Closeable held) {
        WalThreads threads = new WalThreads("wal-" + context.node(), held);
        try {
            return WalStorage.open(disk, context, threads.lanes(), UUID.randomUUID(), redundancy, threads::close);
        } catch (RuntimeException | Error e) {
            threads.close();
            throw e;
        }
    }

    @Override
    public void destroy(StorageContext context) {
        if (!Files.isDirectory(context.directory())) {
            return;
        }
        try {
            FileDisk disk = FileDisk.in(context.directory());
            DirectoryLock lock = DirectoryLock.acquire(disk.directory());
            try {
                DurableFiles.deleteTree(disk.directory().resolve(WalFolder.FEEDS));
                WalFiles.destroy(disk);
            } finally {
                lock.close();
            }
        } catch (IOException e) {
            throw failed(context, "cannot be removed", e);
        }
    }

    /**
     * The files of a closed storage, without others in its directory. If they are moved away in this order, a crash
     * never leaves a storage that opens with a part of its records. Internal.
     *
     * @hidden
     */
    public static List<Path> filesIn(Path directory) throws IOException {
        return WalFiles.ownIn(FileDisk.in(directory).list()).stream()
                .map(directory::resolve)
                .toList();
    }

    @Override
    public StorageReport inspect(Path directory, StorageReport.RecordVisitor visitor) {
        return WalInspection.of(directory, visitor);
    }

    static ConsensusException failed(StorageContext context, String what, IOException e) {
        return new ConsensusException(new ConsensusError.StorageFailed(context.directory() + " " + what + ": " + e), e);
    }
}
