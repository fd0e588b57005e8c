package io.quorate.runtime.storage.snapshot;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.file.AtomicFile;
import io.quorate.runtime.storage.snapshot.SnapshotFormat.FileName;
import io.quorate.runtime.storage.wal.Redundancy;
import io.quorate.runtime.support.StateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the snapshots of one group in files. The file with the highest number in its name is the current snapshot. A
 * file gets its final name only when it is durable, and older snapshots are removed after that.
 *
 * <p>This object's monitor orders the changes of files, and is held over syncs. So the methods that the loop calls
 * never take it; {@link #transferable} and {@link #hold} take only {@link #offerLock}.
 */
public final class FileSnapshotStore implements SnapshotStore {

    private static final Logger LOG = LoggerFactory.getLogger(FileSnapshotStore.class);

    private final Disk disk;
    private final int group;
    private final Redundancy redundancy;
    private final CheckpointFiles files;
    private final SnapshotRoom room;
    private final List<String> leftovers = new ArrayList<>();

    /** The names of the checkpoint files that were on disk when this store was opened. */
    private final List<String> foundCopies = new ArrayList<>();

    /** Held to change {@link #current}, {@link #export} or {@link #closed}, and never over I/O. */
    private final Object offerLock = new Object();

    private volatile @Nullable PublishedSnapshot current;
    private @Nullable IncomingSnapshot reception;
    private volatile @Nullable SnapshotExport export;

    private final AtomicLong lastNumber = new AtomicLong();
    private volatile boolean isDamaged;
    private final AtomicLong withheldPosition = new AtomicLong();
    private boolean closed;

    private FileSnapshotStore(Disk disk, int group, Redundancy redundancy) {
        this.redundancy = redundancy;
        this.disk = disk;
        this.room = new SnapshotRoom(disk);
        this.group = group;
        this.files = new CheckpointFiles(disk, group);
    }

    public static boolean isSnapshotName(String name) {
        return SnapshotFormat.isName(name);
    }

    /** Creates the store for a group that has no snapshot yet. */
    public static FileSnapshotStore empty(Disk disk, int group, Redundancy redundancy) {
        return new FileSnapshotStore(disk, group, redundancy);
    }

    /**
     * Takes over the files that were found on the disk.
     *
     * @param names the snapshots by their numbers
     */
    void openNewest(TreeMap<Long, String> names, List<String> copies) throws IOException {
        foundCopies.addAll(copies);
        Map.Entry<Long, String> newest = names.lastEntry();
        if (newest == null) {
            return;
        }
        SnapshotCheck check = SnapshotCheck.of(disk, files, group, newest.getValue(), redundancy.isKept());
        current = check.snapshot();
        check.damagedFile().ifPresent(name -> foundDamaged(check.snapshot(), name));
        lastNumber.set(newest.getKey());
        leftovers.addAll(names.headMap(newest.getKey()).values());
    }

    /** Removes older snapshots that a crash has left. */
    public void removeLeftovers() throws IOException {
        for (String name : leftovers) {
            disk.remove(name);
        }
        leftovers.clear();
        files.removeUnused(foundCopies);
        foundCopies.clear();
    }

    public int group() {
        return group;
    }

    @Override
    public Optional<SnapshotInfo> current() {
        return Optional.ofNullable(current).map(PublishedSnapshot::info);
    }

    /** The current snapshot, for inspection reports. A checkpoint's size includes its files. */
    public synchronized Optional<SnapshotInfo> described() {
        long copied = current == null ? 0 : current.copiedBytes();
        return current()
                .map(info -> new SnapshotInfo(info.position(), info.header(), info.size() + copied, info.crc32c()));
    }

    @Override
    public boolean isDamaged() {
        return isDamaged;
    }

    @Override
    public void withholdUpTo(long position) {
        withheldPosition.accumulateAndGet(position, Math::max);
    }

    @Override
    public boolean isUnfitForPeers() {
        return isDamaged
                || current()
                        .filter(info -> info.position() <= withheldPosition.get())
                        .isPresent();
    }

    /**
     * Returns the snapshot to scrub: the current one, unless it is known to be damaged. Also rewrites the copy of its
     * header if necessary.
     */
    synchronized Optional<PublishedSnapshot> toCheck() {
        if (current == null || closed) {
            return Optional.empty();
        }
        redundancy.snapshotIs(group, current.info());
        return isDamaged ? Optional.empty() : Optional.of(current);
    }

    /**
     * The one place where readers report that a file of a snapshot is damaged or missing. If the current snapshot has
     * that file, it is no longer offered to peers or shared with the next one. A damaged export is written again.
     *
     * @return the damage in words
     */
    public synchronized String foundDamaged(PublishedSnapshot snapshot, String name) {
        String damage =
                "the snapshot at " + snapshot.info().position() + " is damaged in " + disk.description() + "/" + name;
        SnapshotExport running = export;
        if (running != null && running.stream().equals(Optional.of(snapshot))) {
            running.cancel();
        } else if (!isDamaged && current != null && current.has(name)) {
            isDamaged = true;
            LOG.warn("{}", damage);
        }
        return damage;
    }

    @Override
    public Optional<SnapshotInfo> transferable() {
        synchronized (offerLock) {
            return offer();
        }
    }

    private Optional<SnapshotInfo> offer() {
        if (isUnfitForPeers()) {
            return Optional.empty();
        }
        if (current == null || current.index().isEmpty()) {
            return current();
        }
        SnapshotExport running = export;
        if (running != null && !running.isOver()) {
            return running.offer();
        }
        if (!closed) {
            export = SnapshotExport.start(this, disk, current, nextName() + AtomicFile.TEMPORARY_SUFFIX);
        }
        return Optional.empty();
    }

    @Override
    public boolean isExporting() {
        SnapshotExport running = export;
        return running != null && running.isActive();
    }

    boolean keepsCheckpoints() {
        return disk.location().isPresent();
    }

    public CheckpointFiles checkpointFiles() {
        return files;
    }

    CheckpointWriter checkpointWriter() {
        return new CheckpointWriter(this, disk, files);
    }

    /**
     * Retains and returns the stored files of the current checkpoint, which the next checkpoint of this format may
     * reuse. The caller must release them.
     */
    synchronized List<CheckpointIndex.Copy> retainCopies(String format) {
        if (current == null
                || isDamaged
                || current.index()
                        .filter(index -> index.format().equals(format))
                        .isEmpty()) {
            return List.of();
        }
        current.copies().forEach(copy -> files.retain(copy.number()));
        return current.copies();
    }

    @Override
    public synchronized Draft create(long position, Bytes header) throws IOException {
        checkOpen();
        if (position < 1) {
            throw new IllegalArgumentException("snapshot position " + position + " is below 1");
        }

        String name = nextName() + AtomicFile.TEMPORARY_SUFFIX;
        DiskFile file = disk.open(name, true);
        try {
            file.setSize(0);
        } catch (IOException | RuntimeException e) {
            file.close();
            disk.remove(name);
            throw e;
        }
        room.ownSnapshotBegins();
        return new FileDraft(this, name, file, position, header);
    }

    @Override
    public synchronized Draft receive(SnapshotInfo info) throws IOException {
        checkOpen();
        IncomingSnapshot before = reception;
        if (before != null && before.info().equals(info)) {
            return before;
        }
        if (before != null) {
            before.abort();
        }
        IncomingSnapshot begun = IncomingSnapshot.open(this, disk, info);
        reception = begun;
        return begun;
    }

    synchronized void receptionOver(IncomingSnapshot over) {
        if (reception == over) {
            reception = null;
        }
    }

    /** Makes a synced file the current snapshot. */
    void publish(String temporary, SnapshotInfo info, Optional<CheckpointIndex> index) throws IOException {
        PublishedSnapshot before = replaceCurrent(temporary, info, index);
        if (before != null) {
            try {
                // Outside the lock, since deleting large files is slow.
                before.replaced();
            } catch (IOException e) {
                // Ignore the failed removal: the new snapshot is current anyway, and the next start
                // removes the old files.
            }
        }
    }

    private synchronized @Nullable PublishedSnapshot replaceCurrent(
            String temporary, SnapshotInfo info, Optional<CheckpointIndex> index) throws IOException {
        checkOpen();
        long present = current == null ? 0 : current.info().position();
        Invariant.check(
                info.position() >= present,
                "a snapshot at position %d is to replace one at %d, which the log may build on",
                info.position(),
                present);
        checkReadable(temporary, info);
        String name = nextName();
        redundancy.snapshotChanges(group);
        disk.rename(temporary, name);
        try {
            disk.sync();
        } catch (IOException e) {
            disk.remove(name);
            throw e;
        }
        PublishedSnapshot before = current;
        PublishedSnapshot published = new PublishedSnapshot(disk, files, name, info, index);
        redundancy.snapshotIs(group, info);
        synchronized (offerLock) {
            current = published;
            // The new snapshot still counts as damaged if the old one did, and the two share files.
            isDamaged &= before != null && !Collections.disjoint(before.copies(), published.copies());
            Optional.ofNullable(export).ifPresent(SnapshotExport::cancel);
        }
        return before;
    }

    /** Reads the header back before publishing, because an unreadable header would prevent the next start. */
    private void checkReadable(String name, SnapshotInfo info) throws IOException {
        try (DiskFile file = disk.open(name, false)) {
            Invariant.check(
                    SnapshotFormat.readHeader(file, group).equals(Optional.of(info)),
                    "the header of the snapshot at position %d is not what was written",
                    info.position());
        }
    }

    private String nextName() {
        return new FileName(group, nextNumber()).toString();
    }

    /** A new number for a snapshot file or a checkpoint copy, higher than all numbers in use. */
    long nextNumber() {
        return lastNumber.incrementAndGet();
    }

    SnapshotRoom room() {
        return room;
    }

    void syncNames() throws IOException {
        disk.sync();
    }

    void remove(String name) throws IOException {
        disk.remove(name);
    }

    @Override
    public Bytes read(SnapshotInfo info, long offset, int bytesMax) throws IOException {
        PublishedSnapshot snapshot = acquire(info);
        try (Held file = new HeldSnapshot(this, snapshot, () -> {})) {
            if (snapshot.index().isPresent()) {
                throw new IOException("the snapshot at " + info.position() + " is a checkpoint, and must be exported");
            }
            return file.read(offset, bytesMax);
        }
    }

    @Override
    public Held hold(SnapshotInfo info) throws IOException {
        synchronized (offerLock) {
            checkOpen();
            SnapshotExport running = export;
            PublishedSnapshot stream = running == null ? null : running.stream().orElse(null);
            if (running != null && stream != null && stream.info().equals(info)) {
                stream.retain();
                // An active export delays new snapshots. So only reading the exported checkpoint
                // marks the export as active; holding it does not. See SnapshotExport.isActive.
                return new HeldSnapshot(this, stream, running::touch);
            }
            return new HeldSnapshot(this, retain(info), () -> {});
        }
    }

    @Override
    public InputStream open(SnapshotInfo info) throws IOException {
        PublishedSnapshot snapshot = acquire(info);
        if (snapshot.index().isEmpty()) {
            return new SnapshotInputStream(new HeldSnapshot(this, snapshot, () -> {}));
        }
        try {
            return new CheckpointInputStream(out -> CheckpointExport.write(this, snapshot, out));
        } catch (IOException e) {
            snapshot.release();
            throw e;
        }
    }

    /** The files of the current snapshot; empty if it is a stream. */
    public Optional<StateFiles> checkpoint(SnapshotInfo info) throws IOException {
        PublishedSnapshot snapshot = acquire(info);
        if (snapshot.index().isEmpty()) {
            snapshot.release();
            return Optional.empty();
        }
        return Optional.of(CheckpointStateFiles.of(this, snapshot));
    }

    /** Retains a snapshot, and opens its file. */
    private PublishedSnapshot acquire(SnapshotInfo info) throws IOException {
        PublishedSnapshot snapshot;
        synchronized (offerLock) {
            snapshot = retain(info);
        }
        try {
            openFile(snapshot);
            return snapshot;
        } catch (IOException | RuntimeException e) {
            snapshot.release();
            throw e;
        }
    }

    /** Retains the snapshot that {@code info} describes: the current one, or its exported copy. */
    private PublishedSnapshot retain(SnapshotInfo info) throws IOException {
        checkOpen();
        PublishedSnapshot snapshot = current;
        SnapshotExport running = export;
        if (running != null && snapshot != null && !snapshot.info().equals(info)) {
            snapshot = running.stream().orElse(null);
            running.touch();
        }
        if (snapshot == null || !snapshot.info().equals(info)) {
            throw new IOException("the snapshot at " + info.position() + " is no longer there");
        }
        snapshot.retain();
        return snapshot;
    }

    /** Opens the file of a retained snapshot. Of all failures, only a missing file is damage. */
    void openFile(PublishedSnapshot snapshot) throws IOException {
        try {
            snapshot.open();
        } catch (NoSuchFileException e) {
            throw new IOException(foundDamaged(snapshot, snapshot.name()) + ": it is missing", e);
        }
    }

    private void checkOpen() throws IOException {
        if (closed) {
            throw new IOException("the storage is closed");
        }
    }

    /** Closes the files. Open streams can still be read to their end. */
    void close() throws IOException {
        try {
            closeFiles();
        } finally {
            Optional.ofNullable(export).ifPresent(SnapshotExport::close);
        }
    }

    private synchronized void closeFiles() throws IOException {
        if (closed) {
            return;
        }
        IncomingSnapshot left = reception;
        try {
            if (left != null) {
                left.close();
            }
        } catch (UncheckedIOException e) {
            LOG.warn("the received part of a snapshot cannot be kept: {}", e.getMessage());
        }
        synchronized (offerLock) {
            closed = true;
        }
    }

    /** Closes the store, and removes its files, each as soon as nothing reads it. */
    public void destroy() throws IOException {
        close();
        redundancy.snapshotChanges(group);
        disk.remove(SnapshotFormat.receptionName(group));
        PublishedSnapshot last;
        synchronized (this) {
            synchronized (offerLock) {
                last = current;
                current = null;
            }
        }
        if (last != null) {
            last.replaced();
        }
    }
}
