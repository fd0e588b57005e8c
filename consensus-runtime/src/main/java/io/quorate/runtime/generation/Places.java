package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;

/**
 * Where a node's storage keeps the log, the snapshots and the note of each generation: as those of
 * a group of its own. The first generation has the place that it would have without others.
 */
final class Places {

    /** Of a group; one more would take the place of another. */
    static final int GENERATIONS_MAX = 1 << 14;

    /** Of a node. */
    static final int GROUPS_MAX = 1 << 16;

    private static final int NOTE = 1 << 30;

    private final Storage storage;
    private final int group;

    Places(Storage storage, int group) {
        this.storage = storage;
        this.group = group;
    }

    /** The place of what the node notes about all generations. */
    int note() {
        return noteOf(group);
    }

    static int noteOf(int group) {
        return NOTE + group;
    }

    int of(int generation) {
        return of(generation, group);
    }

    static int of(int generation, int group) {
        return generation * GROUPS_MAX + group;
    }

    Storage storage() {
        return storage;
    }

    SnapshotStore snapshots(Generation generation) {
        return storage.snapshots(of(generation.number()));
    }

    /**
     * The snapshot that an engine has taken of the state, or received; not the empty one with which
     * its generation began.
     */
    Optional<SnapshotInfo> snapshotOf(Generation generation) {
        return snapshots(generation)
                .current()
                .filter(snapshot -> snapshot.position() > generation.start());
    }

    /** The storage as the engine of one generation sees it. */
    Storage viewOf(Generation generation) {
        return new View(of(generation.number()));
    }

    /**
     * Gives up what a generation has stored. Does little if it was given up before.
     *
     * @throws IOException if its snapshot cannot be replaced by an empty one
     */
    void release(int generation) throws IOException {
        int place = of(generation);
        try (ReplicaLog log = storage.openLog(place, IGNORED)) {
            if (log.firstLsn() <= log.lastLsn()) {
                log.release(log.durableLsn() + 1);
            }
        }
        SnapshotStore snapshots = storage.snapshots(place);
        SnapshotInfo current = snapshots.current().orElse(null);
        if (current != null && current.size() > 0) {
            try (SnapshotStore.Draft empty =
                    snapshots.create(current.position() + 1, Bytes.EMPTY)) {
                empty.publish();
            }
        }
    }

    static final LogListener IGNORED =
            new LogListener() {
                @Override
                public void durable(long lsn) {
                    // Closing the log waits for it.
                }

                @Override
                public void failed(ConsensusError error) {
                    // Each engine hears of it too.
                }
            };

    private final class View implements Storage {
        private final int place;

        View(int place) {
            this.place = place;
        }

        @Override
        public UUID incarnation() {
            return storage.incarnation();
        }

        @Override
        public UUID opening() {
            return storage.opening();
        }

        @Override
        public ReplicaLog openLog(int unused, LogListener listener) {
            return storage.openLog(place, listener);
        }

        @Override
        public SnapshotStore snapshots(int unused) {
            return storage.snapshots(place);
        }

        @Override
        public Optional<Bytes> note(int unused) {
            return storage.note(place);
        }

        @Override
        public void putNote(int unused, Bytes note) {
            storage.putNote(place, note);
        }

        /** Nothing: the storage belongs to the node. */
        @Override
        public void close() {}
    }
}
