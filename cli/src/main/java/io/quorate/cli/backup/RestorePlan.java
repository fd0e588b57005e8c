package io.quorate.cli.backup;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.NodeId;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.server.catalog.CatalogInBackup;
import io.quorate.server.config.Config;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.placement.RestoredCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a new cluster begins with.
 *
 * @param backup that of {@code default}
 * @param catalog takes the place of the one in that backup
 * @param states those of the namespaces that come back, by name
 */
public record RestorePlan(BackupFile backup, NamespaceCatalog catalog, Map<String, NamespaceState> states) {

    /** Leaves all further namespaces without data. */
    public static RestorePlan ofDefault(BackupFile backup) throws IOException {
        return new RestorePlan(backup, CatalogInBackup.read(backup), Map.of());
    }

    /**
     * Finds each namespace's state, and gives it nodes.
     *
     * @param here the nodes that are restored now. Temporary files that only others need are deleted
     */
    public static RestorePlan of(BackupFile backup, NamespaceState.Source source, Config config, List<NodeConfig> here)
            throws IOException {
        RestoredCatalog catalog =
                new RestoredCatalog(CatalogInBackup.read(backup), here.get(0).cluster(), config.members());
        Map<String, NamespaceState> states = new TreeMap<>();
        for (Namespace saved : catalog.saved()) {
            NamespaceState state = source.find(saved).orElse(null);
            if (state != null) {
                states.put(saved.getName(), state);
                int founder =
                        catalog.bringBack(saved, state.engine(), state.backup()).getFounder();
                if (state.isTemporary()
                        && here.stream().noneMatch(node -> node.self().value() == founder)) {
                    Files.delete(state.backup().path());
                }
            }
        }
        return new RestorePlan(backup, catalog.build(), states);
    }

    public Optional<NamespaceState> stateOf(Namespace entry) {
        return Optional.ofNullable(states.get(entry.getName()));
    }

    /** The backups of the namespaces that a node is to found, by group. */
    Map<Integer, Path> filesOf(NodeId node) {
        Map<Integer, Path> files = new TreeMap<>();
        for (Namespace entry : catalog.getNamespacesList()) {
            if (entry.getFounder() == node.value()) {
                stateOf(entry).map(NamespaceState::backup).ifPresent(file -> files.put(entry.getGroup(), file.path()));
            }
        }
        return files;
    }

    /** The namespaces that do not come back. */
    public List<String> leftOut() {
        return catalog.getNamespacesList().stream()
                .map(Namespace::getName)
                .filter(name -> !states.containsKey(name))
                .toList();
    }

    /** Names them, if there are any. */
    public Optional<String> warning() {
        List<String> names = leftOut();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the saved cluster had further namespaces, whose data this state lacks: "
                                + String.join(", ", names)
                                + ". Once the cluster runs, delete each, and create it again by 'quorate namespace create --from' or '--from-file'");
    }
}
