package io.quorate.runtime.storage.snapshot;

import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.DiskFile;
import io.quorate.runtime.storage.file.IncrementalSync;
import io.quorate.runtime.storage.snapshot.SnapshotFormat.Progress;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * A snapshot that is being received from a peer. The file records how many bytes are durable, periodically and when it
 * is closed, so that the transfer can resume after a crash.
 */
final class IncomingSnapshot implements SnapshotStore.Draft {

    private static final long SAVE_PROGRESS_BYTES = 8 << 20;

    private final FileSnapshotStore store;
    private final String name;
    private final DiskFile file;
    private final SnapshotInfo info;
    private final SnapshotOutput out;
    private final IncrementalSync sync;
    private long savedBytes;
    private boolean over;

    private IncomingSnapshot(
            FileSnapshotStore store, String name, DiskFile file, SnapshotInfo info, long size, CRC32C crc) {
        this.store = store;
        this.name = name;
        this.file = file;
        this.info = info;
        this.savedBytes = size;
        this.sync = new IncrementalSync(file, SAVE_PROGRESS_BYTES, System::nanoTime);
        this.out = new SnapshotOutput(store, file, stateOffset(info), size, crc);
    }

    /** Resumes the transfer if the file holds a prefix of this snapshot, and otherwise starts from the beginning. */
    static IncomingSnapshot open(FileSnapshotStore store, Disk disk, SnapshotInfo info) throws IOException {
        String name = SnapshotFormat.receptionName(store.group());
        DiskFile file = disk.open(name, true);
        try {
            // Require twice the snapshot's size: the state machine restores its own copy while this
            // file still exists.
            store.room().require(2 * info.size() - file.size());
            Optional<IncomingSnapshot> resumed = resume(store, name, file, info);
            if (resumed.isPresent()) {
                return resumed.get();
            }
            file.setSize(0);
            file.setSize(stateOffset(info));
            file.write(0, SnapshotFormat.header(store.group(), info));
            return new IncomingSnapshot(store, name, file, info, 0, new CRC32C());
        } catch (IOException | RuntimeException e) {
            file.close();
            removeAfter(e, store, name);
            throw e;
        }
    }

    private static Optional<IncomingSnapshot> resume(
            FileSnapshotStore store, String name, DiskFile file, SnapshotInfo info) throws IOException {
        if (!SnapshotFormat.readHeader(file, store.group()).equals(Optional.of(info))) {
            return Optional.empty();
        }
        Optional<Progress> progress =
                SnapshotFormat.readProgress(file, info.header().size());
        long size = progress.map(Progress::bytes).orElse(0L);
        if (size < 0 || size > info.size()) {
            return Optional.empty();
        }
        CRC32C crc = SnapshotFormat.checksum(file, stateOffset(info), size);
        if ((int) crc.getValue() != progress.map(Progress::crc32c).orElse(0)) {
            return Optional.empty();
        }
        file.setSize(stateOffset(info) + size);
        return Optional.of(new IncomingSnapshot(store, name, file, info, size, crc));
    }

    /** Removes the file after a failure, because a failed sync may have lost some of its bytes permanently. */
    private static void removeAfter(Exception failure, FileSnapshotStore store, String name) {
        try {
            store.remove(name);
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private static long stateOffset(SnapshotInfo info) {
        return SnapshotFormat.stateOffset(info.header().size());
    }

    SnapshotInfo info() {
        return info;
    }

    @Override
    public OutputStream out() {
        return new ProgressStream();
    }

    @Override
    public long size() {
        return out.size();
    }

    /** Makes the file outlast a crash. That only helps a later attempt, so the first request does not wait for it. */
    private void syncName() throws IOException {
        try {
            store.syncNames();
        } catch (IOException e) {
            abortAfter(e);
            throw e;
        }
    }

    /** Syncs the received bytes, and then records their count and checksum in the file. */
    private void saveProgress() throws IOException {
        out.flush();
        if (out.size() > savedBytes) {
            try {
                sync.sync();
            } catch (IOException e) {
                abortAfter(e);
                throw e;
            }
            savedBytes = out.size();
            file.write(
                    SnapshotFormat.progressOffset(info.header().size()),
                    SnapshotFormat.progress(new Progress(savedBytes, out.checksum())));
        }
    }

    @Override
    public SnapshotInfo publish() throws IOException {
        if (over) {
            throw new IOException("the snapshot was already published or closed");
        }
        out.flush();
        if (out.size() != info.size() || out.checksum() != info.crc32c()) {
            abort();
            throw new IOException("the snapshot at "
                    + info.position()
                    + " has "
                    + out.size()
                    + " bytes or a checksum that were not announced; they were "
                    + info.size()
                    + " bytes");
        }
        try {
            file.sync();
            store.publish(name, info, Optional.empty());
        } catch (IOException e) {
            abortAfter(e);
            throw e;
        }
        end();
        return info;
    }

    private void end() throws IOException {
        over = true;
        out.end();
        store.receptionOver(this);
        file.close();
    }

    private void abortAfter(IOException failure) {
        try {
            abort();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /** Aborts the transfer and removes its file. */
    void abort() throws IOException {
        if (!over) {
            end();
            store.remove(name);
        }
    }

    @Override
    public void discard() {
        try {
            abort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        if (over) {
            return;
        }
        try {
            if (!out.isEnded()) {
                saveProgress();
                file.sync();
            }
            end();
        } catch (IOException e) {
            abortAfter(e);
            throw new UncheckedIOException(e);
        }
    }

    private final class ProgressStream extends OutputStream {

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] source, int offset, int length) throws IOException {
            if (out.size() == 0) {
                syncName();
            }
            out.write(source, offset, length);
            if (sync.isDueAfter(length)) {
                saveProgress();
            }
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }
    }
}
