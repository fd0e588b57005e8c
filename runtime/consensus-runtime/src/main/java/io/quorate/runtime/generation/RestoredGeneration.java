package io.quorate.runtime.generation;

import io.quorate.api.EngineProvider;
import io.quorate.api.Membership;
import io.quorate.api.ReplicaLog;
import io.quorate.api.Settings;
import io.quorate.api.Storage;
import io.quorate.runtime.history.HistoryStore;
import java.io.IOException;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Internal: the generation in which an application's group begins with a backup.
 *
 * <p>It is closed from its start, so it applies no command. Its first leader ends it with a {@link Seal.Resume}, and
 * the next generation begins above all positions that the saved group may have reached. It has the number 1, so a node
 * that was not restored, and is in generation 0, takes no part in it.
 *
 * @hidden
 */
public record RestoredGeneration(EngineProvider engine, Settings settings, Membership members) {

    /** Whether no engine has run on the group's part of a storage. */
    public static boolean isUnused(Storage storage, int group) {
        if (GenerationChain.read(new GenerationStorage(storage, group)).isPresent()
                || HistoryStore.idIn(storage).isPresent()
                || storage.snapshots(group).current().isPresent()) {
            return false;
        }
        try (ReplicaLog log = storage.openLog(group, GenerationStorage.IGNORED)) {
            return log.lastLsn() == 0;
        }
    }

    /**
     * Writes the generation into an unused storage, or completes it after a crash.
     *
     * @param state writes a {@link io.quorate.runtime.support.StateWithCommands} of that position
     */
    public void writeTo(Storage storage, int group, long position, JoinPoint.State state) throws IOException {
        Map<String, String> shared = new TreeMap<>();
        engine.groupSettings().forEach(key -> shared.put(key, settings.text(key)));
        Generation restored = new Generation(1, engine.name(), shared, members, 0, position, 0, 0, engine.name());
        GenerationStorage stores = new GenerationStorage(storage, group);
        new FirstStorage(stores.assigned(restored), position, engine.beginning(position, members, settings))
                .writeTo(storage, state);
        GenerationChain.from(restored).writeTo(stores);
        storage.rename(StoredGroup.CHANGED);
    }

    /**
     * Identifies the state and the voters that the storage of one group was restored with; empty unless it is in a
     * restored generation.
     */
    public static OptionalLong beginningIn(Storage storage) {
        GenerationStorage stores = new GenerationStorage(storage, 0);
        Generation current =
                GenerationChain.read(stores).map(GenerationChain::current).orElse(null);
        if (current == null || !current.isRestored()) {
            return OptionalLong.empty();
        }
        long state = stores.snapshotOf(current).map(HistoryStore::beginningOf).orElse(0L);
        int voters = current.members().voters().toString().hashCode();
        return OptionalLong.of((state * 31 + voters) | Long.MIN_VALUE);
    }
}
