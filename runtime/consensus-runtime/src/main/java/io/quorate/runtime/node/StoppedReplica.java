package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.runtime.storage.WalFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Internal: one group in the storage of a stopped node, for reading or a dry run. No file changes.
 *
 * @hidden
 */
public final class StoppedReplica implements Storage {

    private final Storage storage;
    private final StoredReplica replica;
    private final CatalogContents catalog;
    private final Path folder;
    private final Runnable onClose;
    private final Map<Integer, Bytes> notes;

    StoppedReplica(Storage storage, StoredReplica replica, CatalogContents catalog, Path folder, Runnable onClose) {
        this.storage = storage;
        this.replica = replica;
        this.catalog = catalog;
        this.folder = folder;
        this.onClose = onClose;
        this.notes = new ConcurrentHashMap<>(replica.notes());
    }

    /** Opens the node's storage; empty if the node does not store the group. */
    public static Optional<StoppedReplica> open(StorageContext context, int group) {
        StoppedNode node = StoppedNode.open(context);
        if (!node.groups().contains(group)) {
            node.close();
            return Optional.empty();
        }
        return Optional.of(node.replica(group, node::close));
    }

    /** As {@link #open}, for the storage in a folder; empty also if the folder has none. */
    public static Optional<StoppedReplica> in(Path folder, int group) throws IOException {
        return WalFolder.hasStorage(folder) ? open(WalFolder.contextOf(folder), group) : Optional.empty();
    }

    public StoredGroup stored() {
        return new StoredGroup(this, replica.founding().engine(), replica.enginesByLog());
    }

    /** Whether the two only share a group's number, so that their logs must not be mixed. */
    public boolean isApartFrom(StoppedReplica other) {
        return !replica.lineage().equals(other.replica.lineage()) || HistoryStore.areApart(storage, other.storage);
    }

    private int stored(int log) {
        return replica.logs().getOrDefault(log, SharedStorage.UNUSED);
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
    public ReplicaLog openLog(int log, LogListener listener) {
        ReplicaLog opened = storage.openLog(stored(log), listener);
        return catalog.gaps(log)
                .<ReplicaLog>map(gaps -> new LogRemains(opened, gaps, folder.toString()))
                .orElse(opened);
    }

    @Override
    public SnapshotStore snapshots(int log) {
        return storage.snapshots(stored(log));
    }

    @Override
    public Optional<Bytes> note(int key) {
        return Optional.ofNullable(notes.get(key));
    }

    @Override
    public void putNote(int key, Bytes note) {
        notes.put(key, note);
    }

    @Override
    public void close() {
        onClose.run();
    }
}
