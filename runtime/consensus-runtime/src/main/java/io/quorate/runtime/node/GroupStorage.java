package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.generation.HostedStorage;
import io.quorate.runtime.storage.SharedStorage;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** The shared storage as one group sees it. Its metadata records are in the {@link GroupCatalog}. */
final class GroupStorage implements HostedStorage {
    private final int group;
    private final SharedStorage storage;
    private final GroupCatalog catalog;
    private volatile boolean isClosed;

    GroupStorage(int group, SharedStorage storage, GroupCatalog catalog) {
        this.group = group;
        this.storage = storage;
        this.catalog = catalog;
    }

    /**
     * The group's entry in the catalog. Fails once this storage is closed, so that a late task cannot reach a later
     * group with the same number.
     */
    private StoredReplica replica() {
        if (isClosed) {
            throw new ConsensusError.Closed().asException();
        }
        return catalog.get(group);
    }

    private int stored(int log) {
        return Objects.requireNonNull(replica().logs().get(log), "the log is not assigned");
    }

    @Override
    public void assign(int log, String engine) {
        Invariant.check(CatalogLogs.groupOf(log) == group, "group %d uses log %d of another group", group, log);
        // The node's loop asks for logs that are assigned, and must not wait for an allocation.
        if (!replica().logs().containsKey(log)) {
            allocate(log, engine);
        }
    }

    private synchronized void allocate(int log, String engine) {
        if (!replica().logs().containsKey(log)) {
            int stored = storage.allocate(engine);
            catalog.update(group, replica -> replica.withLog(log, stored));
        }
    }

    @Override
    public synchronized void destroy(int log) {
        catalog.removeLog(replica().group(), log);
    }

    /** The space that the group's records take in the log. */
    long bytes() {
        StoredReplica replica = catalog.contents().get(group);
        return replica == null
                ? 0
                : replica.logs().values().stream().mapToLong(storage::bytes).sum();
    }

    @Override
    public UUID incarnation() {
        return storage.storage().incarnation();
    }

    @Override
    public UUID opening() {
        return storage.storage().opening();
    }

    @Override
    public ReplicaLog openLog(int log, LogListener listener) {
        // Wait for the log's earlier records: if it was last closed on a full disk, some may still
        // be queued for writing.
        storage.awaitDurable(stored(log));
        return storage.storage().openLog(stored(log), listener);
    }

    @Override
    public SnapshotStore snapshots(int log) {
        return storage.storage().snapshots(stored(log));
    }

    @Override
    public Optional<Bytes> note(int key) {
        return Optional.ofNullable(replica().notes().get(key));
    }

    @Override
    public void putNote(int key, Bytes note) {
        putNoteWithoutSync(key, note);
        catalog.awaitDurable();
    }

    @Override
    public void putNoteWithoutSync(int key, Bytes note) {
        catalog.update(replica().group(), replica -> replica.withNote(key, note));
    }

    @Override
    public boolean lacksSpace() {
        return storage.storage().lacksSpace();
    }

    @Override
    public long spareBytes() {
        return storage.storage().spareBytes();
    }

    @Override
    public boolean isRenamable() {
        return true;
    }

    /**
     * Does nothing. Assigning a storage to another engine name only serves to lock out older builds that do not support
     * engine changes, and those builds cannot open a storage that several groups share anyway.
     */
    @Override
    public void rename(String engine) {}

    @Override
    public void close() {
        isClosed = true;
    }
}
