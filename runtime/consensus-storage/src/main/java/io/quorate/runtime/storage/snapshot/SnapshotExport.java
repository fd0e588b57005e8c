package io.quorate.runtime.storage.snapshot;

import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.storage.file.BackgroundSync;
import io.quorate.runtime.storage.file.IncrementalSync;
import io.quorate.runtime.support.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a checkpoint as one byte stream into a temporary file, from which it is sent to peers. A peer must be told the
 * stream's size and checksum before the first byte, so without space for the file, the checkpoint is exported twice. A
 * dedicated thread writes the file, and removes it once peers stop using it.
 */
final class SnapshotExport {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotExport.class);

    /** How long the file is kept without use. A failed export is retried after the same time. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(20);

    private static final int CHUNK_BYTES = 64 << 10;
    private static final String THREAD = "snapshot-export";

    private final FileSnapshotStore store;
    private final Disk disk;
    private final PublishedSnapshot checkpoint;
    private final String name;
    private final Thread thread = DaemonThreads.create(THREAD, this::run);

    private volatile @Nullable PublishedSnapshot stream;

    /** When the export was finished or last read. */
    private volatile long readNanos;

    /** When the export was finished, last read, or last offered to a peer. */
    private volatile long usedNanos;

    private volatile boolean failed;
    private volatile boolean cancelled;

    private SnapshotExport(FileSnapshotStore store, Disk disk, PublishedSnapshot checkpoint, String name) {
        this.store = store;
        this.disk = disk;
        this.checkpoint = checkpoint;
        this.name = name;
    }

    /** Starts exporting into the file {@code name}. */
    static SnapshotExport start(FileSnapshotStore store, Disk disk, PublishedSnapshot checkpoint, String name) {
        SnapshotExport export = new SnapshotExport(store, disk, checkpoint, name);
        export.thread.start();
        return export;
    }

    private void run() {
        try {
            PublishedSnapshot written = export();
            touch();
            stream = written;
        } catch (IOException | RuntimeException e) {
            failed = true;
            reportFailure(e);
        }
        usedNanos = System.nanoTime();
        while (!cancelled && System.nanoTime() - usedNanos < IDLE_NANOS) {
            LockSupport.parkNanos(usedNanos + IDLE_NANOS - System.nanoTime());
        }
        remove();
    }

    private PublishedSnapshot export() throws IOException {
        try {
            return write();
        } catch (DiskFullException e) {
            return measure();
        }
    }

    private PublishedSnapshot measure() throws IOException {
        SnapshotInfo info = checkpoint.info();
        CRC32C crc = new CRC32C();
        long size = 0;
        byte[] chunk = new byte[CHUNK_BYTES];
        try (InputStream in = store.open(info)) {
            for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                if (cancelled) {
                    throw new InterruptedIOException("the export is cancelled");
                }
                crc.update(chunk, 0, read);
                size += read;
            }
        }
        return new PublishedSnapshot(
                disk,
                store.checkpointFiles(),
                name,
                new SnapshotInfo(info.position(), info.header(), size, (int) crc.getValue()),
                Optional.empty(),
                Optional.of(() -> store.open(info)));
    }

    private PublishedSnapshot write() throws IOException {
        SnapshotInfo info = checkpoint.info();
        store.room().require(checkpoint.copiedBytes());
        DiskFile file = disk.open(name, true);
        try {
            SnapshotOutput out = copyTo(file);
            file.close();
            return new PublishedSnapshot(
                    disk,
                    store.checkpointFiles(),
                    name,
                    new SnapshotInfo(info.position(), info.header(), out.size(), out.checksum()),
                    Optional.empty());
        } catch (IOException | RuntimeException e) {
            file.close();
            disk.remove(name);
            throw e;
        }
    }

    /** The file need not be durable. Its syncs only keep the log's from waiting behind it. */
    private SnapshotOutput copyTo(DiskFile file) throws IOException {
        SnapshotInfo info = checkpoint.info();
        try (InputStream in = store.open(info);
                BackgroundSync sync = new BackgroundSync(new IncrementalSync(file), THREAD)) {
            SnapshotOutput out = SnapshotOutput.synced(
                    store, file, SnapshotFormat.stateOffset(info.header().size()), sync::written);
            out.copyFrom(in, Long.MAX_VALUE, () -> cancelled);
            return out;
        }
    }

    private void reportFailure(Exception failure) {
        if (!cancelled) {
            LOG.warn(
                    "the snapshot at {} cannot be exported for a peer: {}",
                    checkpoint.info().position(),
                    failure.getMessage());
        }
    }

    private void remove() {
        PublishedSnapshot written = stream;
        stream = null;
        try {
            if (written != null) {
                written.replaced();
            }
        } catch (IOException e) {
            LOG.warn("{} stays until the next start: {}", name, e.getMessage());
        }
    }

    /** The exported snapshot; empty until the file is complete. */
    Optional<PublishedSnapshot> stream() {
        return Optional.ofNullable(stream);
    }

    /**
     * Describes the exported snapshot for an offer to a peer; empty until the file is complete. Also postpones the
     * file's removal, because the peer may start reading it.
     */
    Optional<SnapshotInfo> offer() {
        Optional<SnapshotInfo> offer = stream().map(PublishedSnapshot::info);
        offer.ifPresent(info -> usedNanos = System.nanoTime());
        return offer;
    }

    /** Records that a peer is reading the export. */
    void touch() {
        readNanos = System.nanoTime();
        usedNanos = readNanos;
    }

    /**
     * Whether the export is being written or was read recently. Offering the export to a peer does not count: an active
     * export delays new snapshots, so a peer that never accepts the offer would block them forever.
     */
    boolean isActive() {
        return !failed && !isOver() && (stream == null || System.nanoTime() - readNanos < IDLE_NANOS);
    }

    boolean isOver() {
        return cancelled || !thread.isAlive();
    }

    void cancel() {
        cancelled = true;
        LockSupport.unpark(thread);
    }

    /** Cancels the export, and waits until its thread has exited. */
    void close() {
        cancel();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
