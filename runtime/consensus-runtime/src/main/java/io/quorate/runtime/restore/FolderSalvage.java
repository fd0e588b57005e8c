package io.quorate.runtime.restore;

import io.quorate.api.ClusterId;
import io.quorate.api.NodeId;
import io.quorate.api.StorageContext;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupSource;
import io.quorate.runtime.backup.BackupWriter;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.backup.Salvage;
import io.quorate.runtime.backup.SalvageReplay;
import io.quorate.runtime.backup.SurvivingLogs;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.Survivors;
import io.quorate.runtime.node.StoppedReplica;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.runtime.storage.WalFolder;
import io.quorate.runtime.storage.WalStorageProvider;
import io.quorate.runtime.verdict.Docket;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Writes the backup of an application from the folders of stopped replicas. */
final class FolderSalvage {

    private FolderSalvage() {}

    /**
     * @param scratch a folder for a temporary copy of the state
     * @param folders at least one; each has a storage
     * @param group empty for the folders of replicas
     */
    static Salvage into(
            BackupWriter.Target target,
            Path scratch,
            List<Path> folders,
            OptionalInt group,
            RestorePoint point,
            Consumer<String> warnings)
            throws IOException {
        List<StorageContext> nodes = nodesOf(folders, group.isPresent());
        Engines engines = Engines.onClassPath(name -> Map.of());
        try (RecordedState state = new RecordedState(scratch);
                SurvivingLogs logs = new SurvivingLogs(group.orElse(0), engines, warnings)) {
            if (group.isPresent()) {
                openGroup(logs, nodes, group.getAsInt());
            } else {
                nodes.forEach(node -> logs.open(new WalStorageProvider(), node));
            }
            logs.requireNoDivergence();
            Survivors survivors = logs.survivors();
            state.setMarker(Docket.markerOf(logs.storagesOf(survivors), group.orElse(0)));
            BackupOrigin origin =
                    new BackupOrigin(nodes.get(0).cluster(), survivors.nodes().get(0), true, group.orElse(0));
            SalvageReplay.Reached reached =
                    new SalvageReplay(survivors, state, List.of(), Map.of(), warnings).upTo(point);
            try (BackupSource source = state.finish(origin, survivors.engine().orElseThrow())) {
                BackupInfo info = BackupWriter.save(source.withHistory(logs.historyIds(survivors)), target);
                return new Salvage(
                        info, Math.min(info.position(), reached.decided()), reached.timeMillis(), survivors.nodes());
            }
        }
    }

    private static List<StorageContext> nodesOf(List<Path> folders, boolean areShared) throws IOException {
        Map<NodeId, StorageContext> nodes = new TreeMap<>();
        ClusterId cluster = WalFolder.contextOf(folders.get(0)).cluster();
        for (Path folder : folders) {
            StorageContext node = WalFolder.contextOf(folder);
            if (node.engine().equals(SharedStorage.OWNER) != areShared) {
                throw new IllegalStateException(
                        areShared
                                ? folder + " is the folder of one replica: leave out --group"
                                : folder + " is the folder of a ReplicaNode: add --group");
            }
            if (!node.cluster().equals(cluster)) {
                throw new IllegalStateException("%s belongs to cluster %s, and %s to cluster %s"
                        .formatted(folders.get(0), cluster, folder, node.cluster()));
            }
            StorageContext twin = nodes.put(node.node(), node);
            if (twin != null) {
                throw new IllegalStateException("%s and %s both belong to node %s: name only the newer one"
                        .formatted(twin.directory(), folder, node.node()));
            }
        }
        return List.copyOf(nodes.values());
    }

    private static void openGroup(SurvivingLogs logs, List<StorageContext> nodes, int group) {
        List<StoppedReplica> found = new ArrayList<>();
        for (StorageContext node : nodes) {
            StoppedReplica replica = StoppedReplica.open(node, group).orElse(null);
            if (replica != null) {
                logs.add(node.node(), replica.stored());
                if (found.stream().anyMatch(replica::isApartFrom)) {
                    throw new IllegalStateException(
                            ("%s has another group %s than the other folders; name only those with" + " the right data")
                                    .formatted(node.directory(), group));
                }
                found.add(replica);
            }
        }
        if (found.isEmpty()) {
            throw new IllegalStateException("none of the folders has group " + group);
        }
    }
}
