package io.quorate.server.namespace;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.StorageContext;
import io.quorate.runtime.node.NestedNode;
import io.quorate.runtime.node.StoppedNode;
import io.quorate.server.catalog.SavedCatalog;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.trial.EngineTrial;
import io.quorate.server.trial.TrialState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A dry run of the further namespaces in a stopped node's folder. It changes no file. */
public final class NamespaceTrial implements AutoCloseable {
    /**
     * A replica that the node has, or should have.
     *
     * @param name that of its namespace, or its group's number if no file tells
     */
    public record Replica(String name, int group) {}

    private final Path parent;
    private final StorageContext context;
    private final NamespaceCatalog catalog;
    private final StoppedNode log;

    private NamespaceTrial(Path parent, StoppedNode log, NamespaceCatalog catalog) {
        this.parent = parent;
        this.context = log.context();
        this.catalog = catalog;
        this.log = log;
    }

    /**
     * Opens the log that the namespaces share; empty if the node has none, and needs none.
     *
     * @throws RuntimeException if it is damaged, or not the one that the node has used
     */
    public static Optional<NamespaceTrial> open(Path nodeFolder) throws IOException {
        Path parent = nodeFolder.resolve(NodeConfig.NAMESPACES_FOLDER);
        Path log = parent.resolve(ReplicaFolder.LOG);
        LogIdentity identity = new LogIdentity(nodeFolder);
        NestedNode.LogCheck check = identity.check(OptionalLong.empty());
        Optional<StoppedNode> found = StoppedNode.in(log);
        if (found.isEmpty()) {
            if (identity.isInUse(!ReplicaFolder.groupsIn(parent, "").isEmpty())) {
                throw lost(log, "is missing");
            }
            return Optional.empty();
        }

        NamespaceTrial trial = new NamespaceTrial(parent, found.get(), SavedCatalog.in(nodeFolder));
        try {
            check.accept(trial.log.mark());
        } catch (LogIdentity.LostException e) {
            trial.close();
            throw lost(log, e.getMessage());
        }
        return Optional.of(trial);
    }

    private static IllegalStateException lost(Path log, @Nullable String how) {
        return new IllegalStateException(log
                + " "
                + how
                + "; put the right files back, or start the node and give them up with 'quorate cluster replace'");
    }

    public Path logFolder() {
        return context.directory();
    }

    /** Leaves out what remains of deleted namespaces. */
    public List<Replica> replicas() throws IOException {
        Set<Integer> groups = new TreeSet<>(log.groups());
        catalog.getNamespacesList().stream().filter(this::isSettledHere).forEach(each -> groups.add(each.getGroup()));
        groups.removeAll(catalog.getDeletedMap().keySet());
        List<Replica> replicas = new ArrayList<>();
        for (int group : groups) {
            if (!folder(group).hasEnded()) {
                replicas.add(new Replica(nameOf(group), group));
            }
        }
        return replicas;
    }

    private boolean isSettledHere(Namespace namespace) {
        return namespace.getPhase() == Namespace.Phase.SETTLED
                && !namespace.getEnding()
                && namespace.getNodesList().contains(context.node().value());
    }

    private String nameOf(int group) throws IOException {
        Optional<String> owner = folder(group).owner().map(ReplicaFolder.Owner::name);
        return entry(group).map(Namespace::getName).or(() -> owner).orElse(Integer.toString(group));
    }

    private Optional<Namespace> entry(int group) {
        return catalog.getNamespacesList().stream()
                .filter(each -> each.getGroup() == group)
                .findFirst();
    }

    private ReplicaFolder folder(int group) {
        return new ReplicaFolder(parent.resolve(Integer.toString(group)));
    }

    /**
     * The engines of a replica's logs; see {@link StoppedNode#engines}.
     *
     * @throws RuntimeException if the shared log lacks any of its records
     */
    public Map<Integer, String> engines(Replica replica) {
        if (!log.groups().contains(replica.group())) {
            throw new IllegalStateException(
                    logFolder() + " lacks its replica, which the node gets only from a quorum of the others");
        }
        log.requireNoGaps(replica.group());
        return log.engines(replica.group());
    }

    /**
     * Returns normally if a replica, whose {@link #engines} are known, can start.
     *
     * @throws RuntimeException the exception that a real start would throw
     */
    public void run(Replica replica) throws IOException {
        int group = replica.group();
        ReplicaFolder folder = folder(group);
        if (folder.owner()
                .flatMap(owner -> entry(group).filter(entry -> entry.getId() != owner.id()))
                .isPresent()) {
            throw new IllegalStateException(folder.path() + " belongs to another namespace; put the right files back");
        }
        EngineTrial.run(
                log.group(group),
                group,
                context,
                EngineTrial.placeholderMembers(context.node()),
                engine -> Map.of(),
                TrialState.in(folder.path()));
    }

    @Override
    public void close() {
        log.close();
    }
}
