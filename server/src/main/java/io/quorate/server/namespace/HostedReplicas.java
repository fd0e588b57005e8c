package io.quorate.server.namespace;

import com.google.common.collect.Sets;
import com.google.common.util.concurrent.MoreExecutors;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.node.NestedNode;
import io.quorate.runtime.placement.LocalReplicas;
import io.quorate.server.catalog.Catalog;
import io.quorate.server.catalog.OpenNamespaces;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.Container;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas of further namespaces on this node: their folders, and their containers while they
 * run. Thread-safe; all work on files runs in one sequence.
 */
final class HostedReplicas implements LocalReplicas {

    private static final Logger LOG = LoggerFactory.getLogger(HostedReplicas.class);

    /** The owner of a folder that does not name one. */
    private static final long UNKNOWN = 0;

    private record Running(String name, Container container, OpenReplica replica) {}

    private interface FileWork {
        void run() throws IOException;
    }

    private final NestedNode node;
    private final ReplicaContainers containers;
    private final NodeConfig config;
    private final Catalog catalog;
    private final OpenNamespaces open;
    private final Executor sequence;

    /** The ID of the namespace that each folder belongs to, by group. */
    private final Map<Integer, Long> folders = new ConcurrentHashMap<>();

    private final Map<Integer, Running> running = new ConcurrentHashMap<>();

    /** Why replicas have stopped, until they run again or are deleted. */
    private final Map<Integer, ConsensusError> failures = new ConcurrentHashMap<>();

    /** Guarded by this. */
    private boolean isClosed;

    HostedReplicas(NestedNode node, ReplicaContainers containers, OpenNamespaces open)
            throws IOException {
        this.node = node;
        this.containers = containers;
        this.config = containers.config();
        this.catalog = containers.catalog();
        this.open = open;
        this.sequence = MoreExecutors.newSequentialExecutor(containers.scheduler()::blocking);
        for (int group : ReplicaFolder.groups(config)) {
            folders.put(group, ReplicaFolder.of(config, group).owner().orElse(UNKNOWN));
        }
    }

    @Override
    public Holding holding(int group) {
        if (running.containsKey(group)) {
            return Holding.OPEN;
        }
        if (!node.stores(group)) {
            return folders.containsKey(group) ? Holding.REMAINS : Holding.NOTHING;
        }
        return isBeyondRepair(failures.get(group)) ? Holding.REMAINS : Holding.CLOSED;
    }

    private static boolean isBeyondRepair(@Nullable ConsensusError failure) {
        return failure instanceof ConsensusError.Corrupt
                || failure instanceof ConsensusError.Diverged;
    }

    @Override
    public Optional<EngineStatus> status(int group) {
        return replica(group).map(OpenReplica::status);
    }

    Optional<OpenReplica> replica(int group) {
        return Optional.ofNullable(running.get(group)).map(Running::replica);
    }

    Optional<ConsensusError> failure(int group) {
        return Optional.ofNullable(failures.get(group));
    }

    /** The groups of which this node has anything. */
    Set<Integer> groups() {
        return Sets.union(folders.keySet(), node.groups());
    }

    @Override
    public CompletionStage<?> found(int group) {
        return inSequence(
                () -> {
                    Namespace namespace = entry(group);
                    createFolder(namespace);
                    node.found(group, namespace.getEngine(), namespace.getSettingsMap());
                });
    }

    @Override
    public CompletionStage<?> reserve(int group) {
        return inSequence(() -> createFolder(entry(group)));
    }

    private void createFolder(Namespace namespace) throws IOException {
        folders.put(namespace.getGroup(), namespace.getId());
        ReplicaFolder.of(config, namespace.getGroup()).create(namespace);
    }

    @Override
    public CompletionStage<?> open(int group) {
        return inSequence(
                () -> {
                    Namespace namespace = entry(group);
                    createFolder(namespace);
                    try {
                        start(namespace);
                    } catch (ConsensusException e) {
                        onFailure(namespace.getName(), group, e.error());
                        throw e;
                    }
                });
    }

    private void start(Namespace namespace) {
        int group = namespace.getGroup();
        Optional<ConsensusError.Diverged> diverged =
                new DivergenceMark(ReplicaFolder.of(config, group).path()).read();
        if (diverged.isPresent()) {
            throw diverged.get().asException();
        }
        Container container = containers.create(namespace, node);
        Running started =
                new Running(namespace.getName(), container, container.start(OpenReplica.class));
        running.put(group, started);
        failures.remove(group);
        open.add(namespace.getName(), container);
        LOG.info("node {} runs a replica of namespace {}", config.self(), namespace.getName());
        started.replica()
                .shutdown()
                .onFailure()
                .thenAccept(
                        stop ->
                                inSequence(
                                        () -> {
                                            if (started.equals(running.get(group))) {
                                                onFailure(namespace.getName(), group, stop.error());
                                                stop(group);
                                            }
                                        }));
    }

    private void onFailure(String name, int group, ConsensusError why) {
        if (!why.equals(failures.put(group, why))) {
            LOG.error(
                    "the replica of namespace {} at node {} has stopped: {}",
                    name,
                    config.self(),
                    why.message());
        }
    }

    private void stop(int group) {
        Running stopped = running.remove(group);
        if (stopped != null) {
            open.remove(stopped.name(), stopped.container());
            stopped.container().close();
        }
    }

    @Override
    public CompletionStage<?> delete(int group) {
        return inSequence(
                () -> {
                    NamespaceCatalog known = catalog.known();
                    requireOwner(
                            group,
                            known.containsDeleted(group)
                                    ? known.getDeletedOrThrow(group)
                                    : entry(group).getId());
                    stop(group);
                    node.remove(group);
                    ReplicaFolder.of(config, group).delete();
                    folders.remove(group);
                    failures.remove(group);
                    LOG.info("node {} has deleted its replica of group {}", config.self(), group);
                });
    }

    /** The namespace of a group, if this node's files under that number belong to no other. */
    private Namespace entry(int group) {
        Namespace namespace =
                catalog.known().getNamespacesList().stream()
                        .filter(each -> each.getGroup() == group)
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException("its namespace was deleted"));
        requireOwner(group, namespace.getId());
        return namespace;
    }

    private void requireOwner(int group, long id) {
        long owner = folders.getOrDefault(group, UNKNOWN);
        if (owner != UNKNOWN && owner != id) {
            throw new IllegalStateException(
                    ReplicaFolder.of(config, group).path()
                            + " belongs to a namespace that the catalog does not have");
        }
    }

    private CompletionStage<?> inSequence(FileWork work) {
        return CompletableFuture.runAsync(() -> runUnlessClosed(work), sequence);
    }

    private synchronized void runUnlessClosed(FileWork work) {
        if (isClosed) {
            throw new ConsensusError.Closed().asException();
        }
        try {
            work.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e.toString(), e);
        }
    }

    /** Stops all replicas. Blocks. */
    synchronized void close() {
        isClosed = true;
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
