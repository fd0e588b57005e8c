package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Maps generations to a node's storage. Each generation keeps its log, snapshots and metadata record under a storage
 * group number of its own. Generation 0 uses the group's real number, so a group that never changes its engine is
 * stored as it would be without this package.
 */
final class GenerationStorage {

    /**
     * The maximum number of generations of a group. With more, their storage group numbers would collide with those of
     * the {@link GenerationChain} records.
     */
    static final int GENERATIONS_MAX = 1 << 14;

    /** The maximum number of groups on a node. */
    static final int GROUPS_MAX = 1 << 16;

    private static final int CHAIN_KEY = 1 << 30;

    private final Storage storage;
    private final int group;

    /** The logs that engines have opened, by their generations, until these are released. */
    private final SortedMap<Integer, RunningLog> running = new ConcurrentSkipListMap<>();

    GenerationStorage(Storage storage, int group) {
        this.storage = storage;
        this.group = group;
    }

    /** The group number under which the storage keeps the note that holds the {@link GenerationChain}. */
    int chainKey() {
        return chainKeyOf(group);
    }

    static int chainKeyOf(int group) {
        return CHAIN_KEY + group;
    }

    int of(int generation) {
        return of(generation, group);
    }

    static int of(int generation, int group) {
        return generation * GROUPS_MAX + group;
    }

    /**
     * Returns the generation's storage group number. On a node with many groups, it first creates the generation's log
     * and snapshot store if they do not exist yet.
     */
    int assigned(Generation generation) {
        int storageGroup = of(generation.number());
        if (storage instanceof HostedStorage hosted) {
            hosted.assign(storageGroup, generation.engine());
        }
        return storageGroup;
    }

    /** The storage of the node, which all generations share. */
    Storage shared() {
        return storage;
    }

    SnapshotStore snapshots(Generation generation) {
        return storage.snapshots(assigned(generation));
    }

    /**
     * The generation's current snapshot, unless that is only the empty placeholder that the generation started with.
     */
    Optional<SnapshotInfo> snapshotOf(Generation generation) {
        return snapshots(generation).current().filter(snapshot -> snapshot.position() > generation.start());
    }

    /** Oldest first. */
    List<RunningLog> runningLogs() {
        return List.copyOf(running.values());
    }

    /** The storage as the engine of one generation sees it. */
    Storage viewOf(Generation generation) {
        return new View(generation);
    }

    /**
     * Frees the log and the snapshot of a generation. Idempotent.
     *
     * @throws IOException if the snapshot cannot be replaced by an empty one
     */
    void release(int generation) throws IOException {
        running.remove(generation);
        int storageGroup = of(generation);
        if (storage instanceof HostedStorage hosted) {
            hosted.destroy(storageGroup);
            return;
        }
        try (ReplicaLog log = storage.openLog(storageGroup, IGNORED)) {
            if (log.firstLsn() <= log.lastLsn()) {
                log.release(log.durableLsn() + 1);
            }
        }
        SnapshotStore snapshots = storage.snapshots(storageGroup);
        SnapshotInfo current = snapshots.current().orElse(null);
        if (current != null && current.size() > 0) {
            try (SnapshotStore.Draft empty = snapshots.create(current.position() + 1, Bytes.EMPTY)) {
                empty.publish();
            }
        }
    }

    static final LogListener IGNORED = new LogListener() {
        @Override
        public void durable(long lsn) {
            // Nothing to track: closing the log waits until all records are durable.
        }

        @Override
        public void failed(ConsensusError error) {
            // Ignored: the storage also reports the failure to the running engines.
        }
    };

    private final class View implements Storage {
        private final Generation generation;
        private final int storageGroup;

        View(Generation generation) {
            this.generation = generation;
            this.storageGroup = of(generation.number());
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
            ReplicaLog log = storage.openLog(assigned(generation), listener);
            running.put(generation.number(), new RunningLog(generation, log));
            return log;
        }

        @Override
        public SnapshotStore snapshots(int unused) {
            return storage.snapshots(assigned(generation));
        }

        @Override
        public Optional<Bytes> note(int unused) {
            return storage.note(storageGroup);
        }

        @Override
        public void putNote(int unused, Bytes note) {
            storage.putNote(storageGroup, note);
        }

        /** Does nothing: the node owns the storage, and closes it. */
        @Override
        public void close() {}
    }
}
