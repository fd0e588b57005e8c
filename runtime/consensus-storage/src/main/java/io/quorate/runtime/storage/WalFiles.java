package io.quorate.runtime.storage;

import io.quorate.api.ConsensusError;
import io.quorate.api.StorageContext;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.damage.OutlineFiles;
import io.quorate.runtime.storage.damage.RedundantFiles;
import io.quorate.runtime.storage.file.AtomicFile;
import io.quorate.runtime.storage.file.Ballast;
import io.quorate.runtime.storage.snapshot.FileSnapshotStore;
import io.quorate.runtime.storage.snapshot.SnapshotStores;
import io.quorate.runtime.storage.wal.GroupLog;
import io.quorate.runtime.storage.wal.Identity;
import io.quorate.runtime.storage.wal.LogWriter;
import io.quorate.runtime.storage.wal.Manifest;
import io.quorate.runtime.storage.wal.NoteFile;
import io.quorate.runtime.storage.wal.Redundancy;
import io.quorate.runtime.storage.wal.SegmentFiles;
import io.quorate.runtime.storage.wal.SyncedMark;
import io.quorate.runtime.storage.wal.WalFormat;
import io.quorate.runtime.storage.wal.WalRecovery;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/** Opens or creates all files of a storage. */
final class WalFiles {

    private WalFiles() {}

    /** The parts of an open storage. */
    record Opened(
            SegmentFiles files,
            LogWriter writer,
            TreeMap<Integer, GroupLog> groups,
            TreeMap<Integer, FileSnapshotStore> snapshots) {}

    /** Opens a storage. Recovery verifies the log and the snapshots before it modifies them. */
    static Opened open(Disk disk, StorageContext context, UUID opening, Redundancy redundancy) throws IOException {
        long segmentBytes = WalStorageProvider.segmentBytes(context.settings());
        redundancy.prepare(context);
        List<String> names = disk.list();
        if (!names.contains(Manifest.NAME)) {
            checkNoStorageFiles(disk, names);
            Manifest.initial(Identity.of(context, opening)).writeTo(disk, Redundancy.NONE);
        }
        Manifest manifest = Manifest.read(disk, context);
        if (manifest.lastSegment() < manifest.firstSegment()) {
            checkNeverWritten(disk, manifest);
            return create(disk, manifest, segmentBytes, redundancy);
        }
        TreeMap<Integer, FileSnapshotStore> snapshots = SnapshotStores.openAll(disk, redundancy);
        try {
            return recover(disk, manifest, segmentBytes, snapshots, redundancy);
        } catch (IOException | RuntimeException e) {
            SnapshotStores.closeAll(snapshots.values());
            throw e;
        }
    }

    private static Opened recover(
            Disk disk,
            Manifest manifest,
            long segmentBytes,
            TreeMap<Integer, FileSnapshotStore> snapshots,
            Redundancy redundancy)
            throws IOException {
        WalRecovery recovery = WalRecovery.read(disk, manifest);
        try {
            SegmentFiles files = new SegmentFiles(disk, segmentBytes, manifest, redundancy);
            LogWriter writer = recovery.repair(files, segmentBytes);
            removeLeftovers(disk, manifest);
            for (FileSnapshotStore store : snapshots.values()) {
                store.removeLeftovers();
                store.current().ifPresent(snapshot -> redundancy.snapshotIs(store.group(), snapshot));
            }
            redundancy.recovered(manifest, recovery.segments());
            return new Opened(files, writer, new TreeMap<>(recovery.groups()), snapshots);
        } catch (IOException | RuntimeException e) {
            recovery.close();
            throw e;
        }
    }

    /** Creates the files of a new log. If a crash interrupts this, the next start repeats it. */
    private static Opened create(Disk disk, Manifest manifest, long segmentBytes, Redundancy redundancy)
            throws IOException {
        SyncedMark mark = SyncedMark.create(disk, manifest.identity().incarnation());
        disk.sync();
        SegmentFiles files = new SegmentFiles(disk, segmentBytes, manifest, redundancy);
        files.prepare();
        removeLeftovers(disk, files.manifest());
        // Store an upper bound for the end of the log in the sync marker now. A marker without one
        // means that the storage ran without redundant data for repairs, so the next start would
        // discard the redundant copies of the metadata records as stale.
        mark.sync(redundancy.upperBound(1, false));
        LogWriter writer = new LogWriter(files, mark, null, 0, 1);
        return new Opened(files, writer, new TreeMap<>(), new TreeMap<>());
    }

    /** A manifest without segments must not make a start erase a log that has records. */
    private static void checkNeverWritten(Disk disk, Manifest manifest) throws IOException {
        boolean hasSynced = SyncedMark.stored(disk, manifest.identity().incarnation())
                .filter(stored -> stored.mark().batch() > 0)
                .isPresent();
        if (hasSynced || disk.list().stream().anyMatch(OutlineFiles::isName)) {
            throw new ConsensusError.Corrupt(
                            disk.description() + "/" + Manifest.NAME,
                            0,
                            "it lists no segment, though records were synced")
                    .asException();
        }
    }

    private static void checkNoStorageFiles(Disk disk, List<String> names) {
        for (String name : names) {
            if (isOurs(name) && !name.endsWith(AtomicFile.TEMPORARY_SUFFIX)) {
                throw new ConsensusError.Corrupt(
                                disk.description() + "/" + Manifest.NAME,
                                0,
                                "it is missing, and '" + name + "' is there")
                        .asException();
            }
        }
    }

    private static void removeLeftovers(Disk disk, Manifest manifest) throws IOException {
        Set<String> segments = new HashSet<>();
        for (long n = manifest.firstSegment(); n <= manifest.lastSegment(); n++) {
            segments.add(WalFormat.segmentName(n));
        }
        for (String name : disk.list()) {
            boolean unlisted = WalFormat.isSegmentName(name) && !segments.contains(name);
            if (unlisted || name.endsWith(AtomicFile.TEMPORARY_SUFFIX)) {
                disk.remove(name);
            }
        }
    }

    /** Whether {@code name} is the name of a file that a storage creates. */
    static boolean isOurs(String name) {
        return name.equals(Manifest.NAME)
                || name.equals(SyncedMark.NAME)
                || WalFormat.isSegmentName(name)
                || NoteFile.isName(name)
                || RedundantFiles.isName(name)
                || name.endsWith(AtomicFile.TEMPORARY_SUFFIX)
                || FileSnapshotStore.isSnapshotName(name);
    }

    /**
     * Removes all files of a closed storage. A crash leaves it whole, or without its manifest and the means to repair
     * that. So it never opens with a part of its records.
     */
    static void destroy(Disk disk) throws IOException {
        remove(disk, RedundantFiles::isName);
        remove(disk, Manifest.NAME::equals);
        remove(disk, name -> isOurs(name) || name.equals(Ballast.NAME));
    }

    /** The names of a storage's files, in the order in which {@link #destroy} removes them. */
    static List<String> ownIn(List<String> names) {
        return names.stream()
                .filter(WalFiles::isOurs)
                .sorted(Comparator.comparing((String name) -> !RedundantFiles.isName(name))
                        .thenComparing(name -> !name.equals(Manifest.NAME)))
                .toList();
    }

    private static void remove(Disk disk, Predicate<String> which) throws IOException {
        for (String name : disk.list()) {
            if (which.test(name)) {
                disk.remove(name);
            }
        }
        disk.sync();
    }
}
