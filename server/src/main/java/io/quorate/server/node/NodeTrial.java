package io.quorate.server.node;

import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.StorageContext;
import io.quorate.api.StorageProvider;
import io.quorate.api.StorageReport;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.server.digest.Rebuild;
import io.quorate.server.digest.RebuiltStateMachine;
import io.quorate.server.trial.EngineTrial;
import io.quorate.server.trial.TrialState;
import io.quorate.support.ReservedGroups;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A dry run of a stopped node's start: checks whether it can start on the files in its folder, without changing them.
 */
public final class NodeTrial {

    private NodeTrial() {}

    /**
     * Returns normally if the node can start.
     *
     * @param folder the folder of the node's files
     * @param log the folder of its log, which may have been copied without the store
     * @param owner the cluster, node and engine to which the log belongs
     * @throws RuntimeException the exception that a real start would throw
     */
    public static void run(Path folder, StorageProvider storages, Path log, StorageReport owner) {
        EngineTrial.run(
                storages,
                context(storages, log, owner),
                EngineTrial.placeholderMembers(owner.node()),
                engine -> Map.of(),
                state(folder));
    }

    /** Maps the group number of each log in use to the name of the engine that writes it; the newest log comes last. */
    public static SortedMap<Integer, String> engines(StorageProvider storages, Path log, StorageReport owner) {
        if (!owner.engine().equals(StoredGroup.CHANGED)) {
            return new TreeMap<>(Map.of(ReservedGroups.SERVER_STATE, owner.engine()));
        }
        try (StoredGroup stored =
                StoredGroup.open(storages::openForTrial, context(storages, log, owner), ReservedGroups.SERVER_STATE)) {
            return new TreeMap<>(stored.enginesByLog());
        }
    }

    private static StorageContext context(StorageProvider storages, Path log, StorageReport owner) {
        return new StorageContext(owner.cluster(), owner.node(), owner.engine(), log, Settings.defaults(storages));
    }

    private static StateMachine state(Path folder) {
        StateMachine machine = TrialState.in(folder);
        try {
            return new Rebuild(folder).loadInto(machine) ? new RebuiltStateMachine(machine) : machine;
        } catch (IOException e) {
            throw new UncheckedIOException("the state that this node was given cannot be read: " + e.getMessage(), e);
        }
    }
}
