package io.quorate.testkit.race;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A storage whose log syncs in virtual time, with group commit: what is appended during one sync waits for the next.
 *
 * @param instant a storage that reports records as durable while they are appended
 * @param afterSync runs a task after the time of one sync
 */
record TimedStorage(Storage instant, Consumer<Runnable> afterSync) implements Storage {

    private final class Syncs implements LogListener {
        private final LogListener listener;
        private long appended;
        private boolean isSyncing;

        Syncs(LogListener listener) {
            this.listener = listener;
        }

        @Override
        public void durable(long lsn) {
            appended = lsn;
            if (!isSyncing) {
                sync();
            }
        }

        private void sync() {
            long covered = appended;
            isSyncing = true;
            afterSync.accept(() -> {
                isSyncing = false;
                if (appended > covered) {
                    sync();
                }
                listener.durable(covered);
            });
        }

        @Override
        public void failed(ConsensusError error) {
            listener.failed(error);
        }
    }

    @Override
    public ReplicaLog openLog(int group, LogListener listener) {
        return instant.openLog(group, new Syncs(listener));
    }

    @Override
    public UUID incarnation() {
        return instant.incarnation();
    }

    @Override
    public UUID opening() {
        return instant.opening();
    }

    @Override
    public SnapshotStore snapshots(int group) {
        return instant.snapshots(group);
    }

    @Override
    public Optional<Bytes> note(int group) {
        return instant.note(group);
    }

    @Override
    public void putNote(int group, Bytes note) {
        instant.putNote(group, note);
    }

    @Override
    public void close() {
        instant.close();
    }
}
