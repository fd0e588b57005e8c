package io.quorate.server.namespace;

import com.google.common.collect.Maps;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.runtime.backup.SurvivingLogs;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.node.StoppedReplica;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.node.SalvagedState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;

/**
 * Reads further namespaces in the files of stopped nodes. It needs no catalog, and changes no file.
 *
 * @param nodes the configs of the nodes
 */
public record NamespaceSalvage(List<NodeConfig> nodes) {
    private record Found(int group, ReplicaFolder.Owner owner, boolean isDeleted) {
        ReplicaFolder folderAt(NodeConfig node) {
            ReplicaFolder folder = ReplicaFolder.of(node, group);
            return isDeleted ? folder.kept() : folder;
        }
    }

    /** The namespaces of which any of the nodes has a folder. */
    public Set<String> names() throws IOException {
        return newestByName().keySet();
    }

    /** Those of {@link #names} that a catalog does not show as deleted, though it may lack them. */
    public Set<String> undeletedIn(NamespaceCatalog catalog) throws IOException {
        Set<Long> deleted = new HashSet<>(catalog.getDeletedMap().values());
        for (Namespace entry : catalog.getNamespacesList()) {
            if (entry.getEnding()) {
                deleted.add(entry.getId());
            }
        }
        return Maps.filterValues(
                        newestByName(), found -> !deleted.contains(found.owner().id()))
                .keySet();
    }

    /** Whether the files under a namespace's name are its own, and not those of a deleted or a later one. */
    public boolean has(Namespace entry) throws IOException {
        return find(entry.getName())
                .filter(found -> found.owner().id() == entry.getId())
                .isPresent();
    }

    /** A node that was down may still have a deleted namespace of the same name, whose group is lower. */
    private Map<String, Found> newestByName() throws IOException {
        Map<String, Found> found = new TreeMap<>();
        for (NodeConfig node : nodes) {
            for (int group : ReplicaFolder.groups(node)) {
                ReplicaFolder.of(node, group)
                        .owner()
                        .ifPresent(owner -> found.merge(
                                owner.name(),
                                new Found(group, owner, false),
                                BinaryOperator.maxBy(Comparator.comparingInt(Found::group))));
            }
        }
        return found;
    }

    /** A replica that was kept after its namespace's deletion goes by the name of its folder. */
    private Optional<Found> find(String name) throws IOException {
        for (NodeConfig node : nodes) {
            for (int group : ReplicaFolder.groups(node, ReplicaFolder.KEPT_SUFFIX)) {
                if (name.equals(group + ReplicaFolder.KEPT_SUFFIX)) {
                    return ReplicaFolder.of(node, group).kept().owner().map(owner -> new Found(group, owner, true));
                }
            }
        }
        return Optional.ofNullable(newestByName().get(name));
    }

    /** As {@link SalvagedState#of(List, RestorePoint, Path, Consumer)}, for a further namespace. */
    public SalvagedState stateOf(String name, RestorePoint point, Path scratch, Consumer<String> warnings)
            throws IOException {
        Found namespace = find(name).orElse(null);
        if (namespace == null) {
            throw new IllegalStateException(
                    "these nodes have no files of namespace " + name + "; they have those of " + names());
        }
        List<NodeConfig> replicas = new ArrayList<>();
        List<StoppedReplica> opened = new ArrayList<>();
        try (SurvivingLogs logs =
                new SurvivingLogs(namespace.group(), Engines.onClassPath(engine -> Map.of()), warnings)) {
            for (NodeConfig node : nodes) {
                ReplicaFolder folder = namespace.folderAt(node);
                if (folder.owner()
                        .filter(owner -> !owner.equals(namespace.owner()))
                        .isPresent()) {
                    throw apart(node, name);
                }
                Optional<StoppedReplica> log = openLog(node, namespace.group(), warnings);
                if (log.isPresent()) {
                    logs.add(node.self(), log.get().stored());
                    if (opened.stream().anyMatch(log.get()::isApartFrom)) {
                        throw apart(node, name);
                    }
                    opened.add(log.get());
                }
                replicas.add(node.forNamespace(folder.path(), node.engine()));
            }
            return SalvagedState.of(replicas, logs, namespace.owner().window(), point, scratch, warnings);
        }
    }

    private static Optional<StoppedReplica> openLog(NodeConfig node, int group, Consumer<String> warnings)
            throws IOException {

        try {
            return StoppedReplica.in(ReplicaFolder.logOf(node), group);
        } catch (ConsensusException e) {
            if (!(e.error() instanceof ConsensusError.Corrupt)) {
                throw e;
            }
            warnings.accept("the log of node " + node.self() + " is left out: " + e.getMessage());
            return Optional.empty();
        }
    }

    private static IllegalStateException apart(NodeConfig node, String name) {
        return new IllegalStateException(
                "node %s holds another history of namespace %s than the others; name the nodes with the right data by --node"
                        .formatted(node.self(), name));
    }
}
