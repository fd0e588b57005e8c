package io.quorate.runtime.generation;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Storage;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import java.util.Map;
import java.util.function.Function;

/**
 * The open storage of a group that may have changed its engine, and the engines that wrote it.
 *
 * @param firstEngine the engine of the first generation. Transport handshakes always use this name, whichever engine
 *     serves the group
 * @param enginesByLog the engine of each generation that is still needed, by the storage group number of its log
 */
public record StoredGroup(Storage storage, String firstEngine, Map<Integer, String> enginesByLog)
        implements AutoCloseable {

    /**
     * The engine name that a storage is marked with after its first engine change. Builds that do not support engine
     * changes refuse to open such a storage.
     */
    public static final String CHANGED = "changed-engine";

    public StoredGroup {
        enginesByLog = Map.copyOf(enginesByLog);
    }

    /**
     * Opens a storage, whichever engine name it is marked with.
     *
     * @param opening opens the storage, such as {@link StorageProvider#open}; its exceptions are propagated
     * @param context its engine name is used only if the storage is new
     */
    public static StoredGroup open(Function<StorageContext, Storage> opening, StorageContext context, int group) {
        try {
            return read(opening.apply(context), context.engine(), group);
        } catch (ConsensusException e) {
            if (!(e.error() instanceof ConsensusError.Mismatch mismatch
                    && mismatch.what().startsWith("engine"))) {
                throw e;
            }
            String owner = mismatch.actual();
            return read(
                    opening.apply(new StorageContext(
                            context.cluster(), context.node(), owner, context.directory(), context.settings())),
                    owner,
                    group);
        }
    }

    private static StoredGroup read(Storage storage, String owner, int group) {
        try {
            StoredEngines engines = StoredEngines.read(owner, storage::note, group);
            return new StoredGroup(storage, engines.first(), engines.byLog());
        } catch (RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    @Override
    public void close() {
        storage.close();
    }
}
