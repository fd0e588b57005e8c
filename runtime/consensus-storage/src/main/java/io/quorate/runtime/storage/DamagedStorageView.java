package io.quorate.runtime.storage;

import io.quorate.api.Bytes;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A view of what can still be read of a damaged storage; it never changes the storage's files. A replay passes only the
 * {@linkplain io.quorate.api.LogFormat#outline outlines} of records (the records without their commands), and reading a
 * damaged record fails. Used by one thread at a time.
 */
public final class DamagedStorageView implements Storage {

    private final DamagedStorage storage;
    private final OverlayDisk disk;

    private DamagedStorageView(DamagedStorage storage, OverlayDisk disk) {
        this.storage = storage;
        this.disk = disk;
    }

    /**
     * Opens the storage in the context's directory, which must not be in use.
     *
     * @throws io.quorate.api.ConsensusException with {@link io.quorate.api.ConsensusError.Corrupt} if the damage makes
     *     it impossible to determine which records were lost
     */
    public static DamagedStorageView open(StorageContext context, LogFormats formats) {
        try {
            OverlayDisk disk = new OverlayDisk(WalInspection.unused(context.directory()));
            try {
                return new DamagedStorageView(DamagedStorage.open(disk, context, formats), disk);
            } catch (IOException | RuntimeException e) {
                disk.close();
                throw e;
            }
        } catch (IOException e) {
            throw WalStorageProvider.failed(context, "cannot be read", e);
        }
    }

    /** The engine name in the storage's manifest. */
    public String owner() {
        return storage.owner();
    }

    @Override
    public UUID incarnation() {
        return storage.incarnation();
    }

    @Override
    public UUID opening() {
        throw readOnly();
    }

    @Override
    public ReplicaLog openLog(int group, LogListener listener) {
        return new Log(group);
    }

    @Override
    public SnapshotStore snapshots(int group) {
        return storage.snapshots(group);
    }

    @Override
    public Optional<Bytes> note(int group) {
        return storage.note(group);
    }

    @Override
    public void putNote(int group, Bytes note) {
        throw readOnly();
    }

    @Override
    public void close() {
        try {
            storage.close();
            disk.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static IllegalStateException readOnly() {
        return new IllegalStateException("no engine can run on a damaged storage");
    }

    private final class Log implements ReplicaLog {
        private final int group;

        Log(int group) {
            this.group = group;
        }

        @Override
        public void replay(RecordVisitor visitor) {
            long lsn = firstLsn();
            for (Bytes outline : storage.outlines(group)) {
                visitor.onRecord(lsn++, outline);
            }
        }

        @Override
        public Bytes read(long lsn) {
            try {
                return storage.record(group, lsn).orElseThrow(() -> storage.refusal("record " + lsn + " is damaged"));
            } catch (IOException e) {
                throw storage.refusal("record " + lsn + " cannot be read: " + e);
            }
        }

        @Override
        public long firstLsn() {
            return storage.firstLsn(group);
        }

        @Override
        public long lastLsn() {
            return storage.lastLsn(group);
        }

        @Override
        public long durableLsn() {
            return lastLsn();
        }

        @Override
        public long append(List<Bytes> records) {
            throw readOnly();
        }

        @Override
        public void release(long lsn) {
            throw readOnly();
        }

        @Override
        public int recordBytesMax() {
            return 0;
        }

        @Override
        public void close() {}
    }
}
