package io.quorate.runtime.node;

import io.quorate.api.ConsensusError;
import io.quorate.api.LogListener;
import io.quorate.api.ReplicaLog;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.runtime.storage.WalFolder;
import io.quorate.runtime.storage.WalStorageProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Internal: the storage of a stopped node with many groups. No file changes.
 *
 * @hidden
 */
public final class StoppedNode implements AutoCloseable {
    private static final LogListener NO_WRITES = new LogListener() {
        @Override
        public void durable(long lsn) {}

        @Override
        public void failed(ConsensusError error) {}
    };

    private final Storage storage;
    private final StorageContext context;
    private final CatalogContents catalog = new CatalogContents();

    private StoppedNode(Storage storage, StorageContext context) {
        this.storage = storage;
        this.context = context;
    }

    /** Empty if the folder has no storage. */
    public static Optional<StoppedNode> in(Path folder) throws IOException {
        return WalFolder.hasStorage(folder) ? Optional.of(open(WalFolder.contextOf(folder))) : Optional.empty();
    }

    static StoppedNode open(StorageContext context) {
        StoppedNode node = new StoppedNode(new WalStorageProvider().openForTrial(context), context);
        try (ReplicaLog log = node.storage.openLog(SharedStorage.CATALOG, NO_WRITES)) {
            log.replay((lsn, record) -> node.catalog.apply(record));
        } catch (RuntimeException e) {
            node.close();
            throw e;
        }
        return node;
    }

    public StorageContext context() {
        return context;
    }

    public NestedNode.LogMark mark() {
        return new NestedNode.LogMark(storage.incarnation(), WalFolder.batchesOf(storage));
    }

    public List<Integer> groups() {
        return catalog.all().stream().map(StoredReplica::group).sorted().toList();
    }

    /** The engine of each log that a group uses, by the storage's number for that log. */
    public Map<Integer, String> engines(int group) {
        StoredReplica replica = entry(group);
        Map<Integer, String> engines = new TreeMap<>();
        replica.enginesByLog()
                .forEach(
                        (name, engine) -> engines.put(replica.logs().getOrDefault(name, SharedStorage.UNUSED), engine));
        return engines;
    }

    /** Throws {@link ConsensusError.Corrupt} if a group has lost records, and awaits their repair. */
    public void requireNoGaps(int group) {
        if (catalog.logWithGaps(group).isPresent()) {
            throw new ConsensusError.Corrupt(
                            context.directory().toString(),
                            0,
                            "group " + group + " has lost records of its log, which no peer has supplied yet")
                    .asException();
        }
    }

    /** One of the {@link #groups}, for use until this is closed. */
    public StoredGroup group(int group) {
        return replica(group, () -> {}).stored();
    }

    StoppedReplica replica(int group, Runnable onClose) {
        return new StoppedReplica(storage, entry(group), catalog, context.directory(), onClose);
    }

    private StoredReplica entry(int group) {
        return Objects.requireNonNull(catalog.get(group));
    }

    @Override
    public void close() {
        storage.close();
    }
}
