package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.LogFormat;
import io.quorate.api.SnapshotStore;
import io.quorate.api.StorageContext;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.damage.LogRewrite;
import io.quorate.runtime.storage.damage.LogSurvey;
import io.quorate.runtime.storage.damage.RedundantFiles;
import io.quorate.runtime.storage.file.AtomicFile;
import io.quorate.runtime.storage.snapshot.FileSnapshotStore;
import io.quorate.runtime.storage.snapshot.SnapshotStores;
import io.quorate.runtime.storage.wal.Manifest;
import io.quorate.runtime.storage.wal.NoteFile;
import io.quorate.runtime.storage.wal.Segment;
import io.quorate.runtime.storage.wal.SyncedMark;
import io.quorate.runtime.storage.wal.WalBatchReader;
import io.quorate.support.DirectoryLock;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** A storage that is opened for repair. No engine can use it. Used by one thread at a time. */
public final class DamagedStorage implements Holdings, DamagedLogs, AutoCloseable {

    private static final String SCRATCH = "repair" + AtomicFile.TEMPORARY_SUFFIX;

    /** The records that replace a damaged log. */
    public interface Replacement {

        /** The number of records. */
        int size();

        /** The record at {@code index}, counted from 0. */
        Bytes get(int index) throws IOException;

        /** Creates a replacement that consists of these records. */
        static Replacement of(List<Bytes> records) {
            return new Replacement() {
                @Override
                public int size() {
                    return records.size();
                }

                @Override
                public Bytes get(int index) {
                    return records.get(index);
                }
            };
        }
    }

    private final Disk disk;
    private final Manifest manifest;
    private final RedundantFiles redundancy;
    private final long segmentBytes;
    private final LogSurvey survey;
    private final TreeMap<Integer, FileSnapshotStore> snapshots = new TreeMap<>();
    private @Nullable DirectoryLock lock;
    private @Nullable DiskFile scratch;

    private DamagedStorage(Disk disk, Manifest manifest, RedundantFiles redundancy, long segmentBytes) {
        this.disk = disk;
        this.manifest = manifest;
        this.redundancy = redundancy;
        this.segmentBytes = segmentBytes;
        this.survey = new LogSurvey(disk, manifest, redundancy);
    }

    /**
     * Locks the context's directory, and opens the storage in it as {@link #open(Disk, StorageContext, LogFormats)}
     * does.
     */
    public static DamagedStorage open(StorageContext context, LogFormats formats) throws IOException {
        FileDisk disk = FileDisk.in(context.directory());
        DirectoryLock lock = DirectoryLock.acquire(disk.directory());
        try {
            DamagedStorage storage = open(disk, context, formats);
            storage.lock = lock;
            return storage;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Opens a storage that {@link RepairableStorage} has already tried to open. The engine name in the storage's
     * manifest need not match that of the context.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt} if it is impossible to determine which records
     *     were lost
     */
    public static DamagedStorage open(Disk files, StorageContext context, LogFormats formats) throws IOException {
        Disk disk = new RereadingDisk(files);
        if (!disk.list().contains(Manifest.NAME)) {
            throw refusal(disk, "its manifest is missing");
        }
        Manifest manifest = Manifest.readAny(disk);
        manifest.ownedBy(context.engine()).identity().checkOwner(context, disk.description());
        DamagedStorage storage = new DamagedStorage(
                disk,
                manifest,
                new RedundantFiles(disk, formats::byLog, _ -> {}),
                WalStorageProvider.segmentBytes(context.settings()));
        try {
            storage.read();
            return storage;
        } catch (IOException | RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    private void read() throws IOException {
        Optional<SyncedMark.Stored> mark = SyncedMark.stored(disk, incarnation());

        if (mark.isPresent() && !mark.get().upperBound().isKnown()) {
            throw refusal(disk, "it was last written by a node without repair");
        }

        redundancy.logOpens(manifest);
        if (formats().isEmpty()) {
            throw refusal(disk, "its engine cannot repair a log");
        }
        survey.run(mark);
        // The redundant copies of the metadata files are up to date, because the last run kept
        // redundant data. The sync marker shows that. If the marker is lost, the survey shows it,
        // since it then succeeds only if the last batch has an outline (a redundant summary).
        redundancy.restoreFromCopies();
        NoteFile.checkAll(disk, incarnation());
        snapshots.putAll(SnapshotStores.openAll(disk, redundancy));
    }

    private static ConsensusException refusal(Disk disk, String why) {
        return new ConsensusError.Corrupt(disk.description(), 0, why).asException();
    }

    @Override
    public ConsensusException refusal(String why) {
        return refusal(disk, why);
    }

    /** The random ID that the storage got when it was created; see {@link io.quorate.api.Storage#incarnation}. */
    public UUID incarnation() {
        return manifest.identity().incarnation();
    }

    /** Whether the damage is in a file of this storage. */
    public boolean has(ConsensusError.Corrupt damage) {
        return damage.file().startsWith(disk.description() + "/");
    }

    /** The engine name in the storage's manifest. */
    public String owner() {
        return manifest.identity().engine();
    }

    /** The metadata record that was last stored for a group; see {@link io.quorate.api.Storage#note}. */
    public Optional<Bytes> note(int group) {
        return redundancy.note(manifest.identity(), group);
    }

    @Override
    public SortedMap<Integer, LogFormat> formats() {
        return redundancy.formats();
    }

    @Override
    public long firstLsn(int log) {
        return survey.firstLsn(log);
    }

    @Override
    public long lastLsn(int log) {
        return firstLsn(log) + survey.records(log).size() - 1;
    }

    @Override
    public Optional<Bytes> record(int log, long lsn) throws IOException {
        LogSurvey.Surveyed record = survey.records(log).get((int) (lsn - firstLsn(log)));
        Segment segment = record.intactIn();
        return segment == null ? Optional.empty() : WalBatchReader.intactPayload(segment, record.item());
    }

    @Override
    public boolean isIntact(int log, long lsn) {
        return survey.records(log).get((int) (lsn - firstLsn(log))).intactIn() != null;
    }

    @Override
    public SnapshotStore snapshots(int log) {
        return snapshots.computeIfAbsent(log, group -> FileSnapshotStore.empty(disk, group, redundancy));
    }

    @Override
    public List<Bytes> outlines(int log) {
        List<Bytes> outlines =
                survey.records(log).stream().map(LogSurvey.Surveyed::outline).toList();
        if (outlines.contains(Bytes.EMPTY)) {
            throw refusal("a record of log " + log + " has no outline");
        }
        return outlines;
    }

    /** The records of a log, with the outline in place of each damaged one. */
    public Replacement remains(int log) {
        return new Replacement() {
            @Override
            public int size() {
                return survey.records(log).size();
            }

            @Override
            public Bytes get(int index) throws IOException {
                long lsn = firstLsn(log) + index;
                Bytes left = isIntact(log, lsn)
                        ? record(log, lsn).orElse(Bytes.EMPTY)
                        : survey.records(log).get(index).outline();
                if (left.isEmpty()) {
                    throw refusal("record " + lsn + " of log " + log + " cannot be read");
                }
                return left;
            }
        };
    }

    @Override
    public DiskFile scratch() throws IOException {
        if (scratch == null) {
            scratch = disk.open(SCRATCH, true);
            scratch.setSize(0);
        }
        return scratch;
    }

    /**
     * Replaces all logs atomically and durably. Only {@link #close} may follow.
     *
     * @param replacements the new records of each log that has a format, by log number
     */
    public void replace(Map<Integer, ? extends Replacement> replacements) throws IOException {
        replace(replacements, log -> log >= formats().lastKey());
    }

    /**
     * Replaces all logs atomically and durably, like {@link #replace(Map)}, in a storage that several groups share.
     *
     * @param isKept whether a log without a replacement is still needed. Such a log is rewritten from its outlines (its
     *     records without their commands), so it must hold no commands
     */
    public void replace(Map<Integer, ? extends Replacement> replacements, IntPredicate isKept) throws IOException {

        try (LogRewrite rewrite = new LogRewrite(disk, manifest, redundancy, segmentBytes, survey.lastBatch())) {
            for (int log : survey.logs()) {
                // A log that is no longer needed, such as the one from before an engine switch, is
                // rewritten as empty.
                Replacement records = replacements.containsKey(log)
                        ? replacements.get(log)
                        : Replacement.of(isKept.test(log) ? outlines(log) : List.of());
                // Do not lower the last LSN: peers would take the storage for an outdated copy.
                long first = Math.max(1, lastLsn(log) - records.size() + 1);
                rewrite.begin(log, first);
                for (int i = 0; i < records.size(); i++) {
                    rewrite.add(log, first + i, records.get(i));
                }
            }
            rewrite.commit();
        }
    }

    @Override
    public void close() throws IOException {
        try {
            survey.close();
            SnapshotStores.closeAll(snapshots.values());
            redundancy.outlines().closeFile();
            if (scratch != null) {
                scratch.close();
            }
        } finally {
            if (lock != null) {
                lock.close();
            }
        }
    }
}
