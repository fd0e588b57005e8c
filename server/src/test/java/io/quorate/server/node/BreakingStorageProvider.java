package io.quorate.server.node;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.LogListener;
import io.quorate.api.Providers;
import io.quorate.api.ReplicaLog;
import io.quorate.api.Setting;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Offers the storage {@code wal} on a disk of which one sync fails whenever a test wants it. */
public final class BreakingStorageProvider implements StorageProvider {

    static final String MESSAGE = "the disk has broken";

    private static final String ORDER = "break-the-disk";

    /** Lets the next sync of a node fail, once. */
    public static void breakDisk(Path dataDirectory) throws IOException {
        Files.createFile(dataDirectory.resolve(ORDER));
    }

    private static StorageProvider whole() {
        return Providers.storages().named("wal");
    }

    @Override
    public String name() {
        return "breaking";
    }

    @Override
    public String description() {
        return "fails a sync when a test wants it";
    }

    @Override
    public List<Setting> settings() {
        return whole().settings();
    }

    @Override
    public boolean survivesProcess() {
        return true;
    }

    @Override
    public Storage open(StorageContext context) {
        return new BreakingStorage(whole().open(context), context.directory().resolveSibling(ORDER));
    }

    @Override
    public void destroy(StorageContext context) {
        whole().destroy(context);
    }

    private record BreakingStorage(Storage whole, Path order) implements Storage {

        @Override
        public UUID incarnation() {
            return whole.incarnation();
        }

        @Override
        public UUID opening() {
            return whole.opening();
        }

        @Override
        public ReplicaLog openLog(int group, LogListener listener) {
            return whole.openLog(group, new BreakingListener(listener, order));
        }

        @Override
        public SnapshotStore snapshots(int group) {
            return whole.snapshots(group);
        }

        @Override
        public Optional<Bytes> note(int group) {
            return whole.note(group);
        }

        @Override
        public void putNote(int group, Bytes note) {
            whole.putNote(group, note);
        }

        @Override
        public void close() {
            whole.close();
        }
    }

    /** Called by one thread at a time. */
    private static final class BreakingListener implements LogListener {

        private final LogListener listener;
        private final Path order;
        private boolean broken;

        BreakingListener(LogListener listener, Path order) {
            this.listener = listener;
            this.order = order;
        }

        @Override
        public void durable(long lsn) {
            if (broken) {
                return;
            }
            try {
                broken = Files.deleteIfExists(order);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            if (broken) {
                listener.failed(new ConsensusError.StorageFailed(MESSAGE));
            } else {
                listener.durable(lsn);
            }
        }

        @Override
        public void failed(ConsensusError error) {
            listener.failed(error);
        }
    }
}
