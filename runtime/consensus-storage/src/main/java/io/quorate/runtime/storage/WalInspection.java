package io.quorate.runtime.storage;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.StorageReport;
import io.quorate.api.StorageReport.FileReport;
import io.quorate.api.StorageReport.GroupReport;
import io.quorate.api.StorageReport.RecordVisitor;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.file.AtomicFile;
import io.quorate.runtime.storage.snapshot.FileSnapshotStore;
import io.quorate.runtime.storage.snapshot.SnapshotStores;
import io.quorate.runtime.storage.wal.GroupLog;
import io.quorate.runtime.storage.wal.Identity;
import io.quorate.runtime.storage.wal.LogScan;
import io.quorate.runtime.storage.wal.Manifest;
import io.quorate.runtime.storage.wal.NoteFile;
import io.quorate.runtime.storage.wal.RecordIndex;
import io.quorate.runtime.storage.wal.Redundancy;
import io.quorate.runtime.storage.wal.Segment;
import io.quorate.runtime.storage.wal.SyncedMark;
import io.quorate.runtime.storage.wal.WalFormat;
import io.quorate.runtime.storage.wal.WalRecovery;
import io.quorate.support.DirectoryLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Inspects a closed storage without modifying it. It reads the same data as a starting node. */
final class WalInspection {

    private final ReadOnlyDisk disk;
    private final Manifest manifest;
    private final TreeMap<Integer, FileSnapshotStore> snapshots;
    private final @Nullable WalRecovery recovery;

    private WalInspection(
            ReadOnlyDisk disk,
            Manifest manifest,
            TreeMap<Integer, FileSnapshotStore> snapshots,
            @Nullable WalRecovery recovery) {
        this.disk = disk;
        this.manifest = manifest;
        this.snapshots = snapshots;
        this.recovery = recovery;
    }

    static StorageReport of(Path directory, RecordVisitor visitor) {
        try {
            return read(unused(directory), visitor);
        } catch (IOException e) {
            throw new ConsensusException(new ConsensusError.StorageFailed(directory + " cannot be read: " + e), e);
        }
    }

    /**
     * Opens the directory of a closed storage for reading.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if it holds no storage, or the storage is in use
     */
    static ReadOnlyDisk unused(Path directory) throws IOException {
        ReadOnlyDisk disk = new ReadOnlyDisk(directory);
        if (!disk.list().contains(Manifest.NAME)) {
            throw invalid(directory + " holds no log: there is no file '" + Manifest.NAME + "'");
        }
        if (DirectoryLock.isTaken(disk.directory())) {
            throw invalid(directory + " is in use: stop the node first");
        }
        return disk;
    }

    private static RuntimeException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }

    private static StorageReport read(ReadOnlyDisk disk, RecordVisitor visitor) throws IOException {
        Manifest manifest = Manifest.readAny(disk);
        visitor.onEngine(manifest.identity().engine());
        TreeMap<Integer, FileSnapshotStore> snapshots = SnapshotStores.openAll(disk, Redundancy.NONE);
        WalRecovery recovery = null;
        try {
            if (manifest.lastSegment() >= manifest.firstSegment()) {
                recovery = WalRecovery.read(disk, manifest);
            }
            NoteFile.checkAll(disk, manifest.identity().incarnation());
            return new WalInspection(disk, manifest, snapshots, recovery).report(visitor);
        } finally {
            if (recovery != null) {
                recovery.close();
            }
            SnapshotStores.closeAll(snapshots.values());
        }
    }

    private StorageReport report(RecordVisitor visitor) throws IOException {
        Map<Integer, GroupLog> logs = recovery == null ? Map.of() : recovery.groups();
        TreeSet<Integer> groups = new TreeSet<>(logs.keySet());
        groups.addAll(snapshots.keySet());
        List<GroupReport> reports = new ArrayList<>();
        for (int group : groups) {
            GroupLog log = logs.get(group);
            long first = log == null ? 1 : log.firstLsn();
            long last = log == null ? 0 : log.lastLsn();
            reports.add(new GroupReport(group, first, last, snapshot(group)));
            if (log != null) {
                visit(log, visitor);
            }
        }
        Identity identity = manifest.identity();
        return new StorageReport(
                identity.cluster(), identity.node(), identity.engine(), identity.incarnation(), files(), reports);
    }

    private Optional<SnapshotInfo> snapshot(int group) {
        return Optional.ofNullable(snapshots.get(group)).flatMap(FileSnapshotStore::described);
    }

    private void visit(GroupLog log, RecordVisitor visitor) {
        for (long lsn = log.firstLsn(); lsn <= log.lastLsn(); lsn++) {
            RecordIndex.Entry location = log.location(lsn);
            visitor.onRecord(log.group(), lsn, path(location.segment().name()), location.offset(), log.read(lsn));
        }
    }

    private String path(String name) {
        return disk.description() + "/" + name;
    }

    private List<FileReport> files() throws IOException {
        List<FileReport> files = new ArrayList<>();
        for (String name : disk.list()) {
            if (WalFiles.isOurs(name)) {
                try (DiskFile file = disk.open(name, false)) {
                    files.add(new FileReport(path(name), file.size(), detail(name)));
                }
            }
        }
        return files;
    }

    private String detail(String name) {
        if (name.equals(Manifest.NAME)) {
            return "lists segments " + manifest.firstSegment() + " to " + manifest.lastSegment();
        }
        if (name.endsWith(AtomicFile.TEMPORARY_SUFFIX)) {
            return "a temporary file of an interrupted write";
        }
        if (NoteFile.isName(name)) {
            return "a metadata record";
        }
        if (FileSnapshotStore.isSnapshotName(name)) {
            return "a snapshot, or one that is being received";
        }
        if (recovery == null) {
            return "";
        }
        if (name.equals(SyncedMark.NAME)) {
            SyncedMark.Mark mark = recovery.mark();
            return "batches up to "
                    + mark.batch()
                    + " are synced: to byte "
                    + mark.end()
                    + " of segment "
                    + mark.segment();
        }
        return segment(name);
    }

    private String segment(String name) {
        if (recovery == null) {
            return "";
        }
        LogScan.End end = recovery.end();
        for (int i = 0; i < recovery.segments().size(); i++) {
            Segment segment = recovery.segments().get(i);
            if (segment.name().equals(name)) {
                if (!segment.hasValidHeader()) {
                    return "its header is damaged, and is written again at the next start";
                }
                return i < end.segment()
                        ? "full"
                        : i == end.segment() ? "written up to byte " + end.at() : "still empty";
            }
        }
        boolean isReleased = name.compareTo(WalFormat.segmentName(manifest.firstSegment())) < 0;
        return isReleased ? "released, and used again later" : "not in the manifest";
    }
}
