package io.quorate.server.namespace;

import com.google.common.collect.Sets;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.internal.DurableFiles;
import io.quorate.kv.state.RestoredState;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.catalog.Tombstones;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.placement.moves.LocalReplicas;
import io.quorate.server.repair.DamagedStore;
import io.quorate.server.replica.OpenNamespaces;
import io.quorate.server.replica.ReplicaHome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replicas of further namespaces on this node: their folders, and their parts while they run. Thread-safe; all work
 * on a group's files runs in one sequence.
 */
final class HostedReplicas implements LocalReplicas {
    private static final Logger LOG = LoggerFactory.getLogger(HostedReplicas.class);

    /** The owner of a folder that does not name one. */
    private static final long UNKNOWN = 0;

    private final NestedNode node;
    private final ReplicaOpener opener;
    private final ReplicaHome.Log log;
    private final NodeConfig config;
    private final LocalCatalog catalog;
    private final OpenNamespaces open;

    private final ReplicaTasks tasks;
    private final ReplicaFailures failures;
    private final UploadedBackups uploads;

    /** The ID of the namespace that each folder belongs to, by group. */
    private final Map<Integer, Long> folders = new ConcurrentHashMap<>();

    private final NavigableMap<Integer, OpenReplica> running = new ConcurrentSkipListMap<>();

    /** The groups whose folder {@link ReplicaFolder#hasEnded}. */
    private final Set<Integer> ended = ConcurrentHashMap.newKeySet();

    /** The deleted groups whose folder is {@link ReplicaFolder#kept}. Their records stay in the log for as long. */
    private final Set<Integer> kept = ConcurrentHashMap.newKeySet();

    /** The group whose store was scrubbed last. */
    private volatile int scrubbed;

    HostedReplicas(NestedNode node, ReplicaOpener opener, OpenNamespaces open) throws IOException {
        this.node = node;
        this.opener = opener;
        this.config = opener.config();
        this.catalog = opener.catalog();
        this.open = open;
        this.log = ReplicaHome.Log.of(new StoredGroup(node.storage(), config.engine(), Map.of()));
        this.tasks = new ReplicaTasks(opener.scheduler()::blocking);
        this.failures = new ReplicaFailures(node, config, opener.scheduler()::nanoTime, open::countDamage);
        this.uploads = new UploadedBackups(node, config);
        kept.addAll(ReplicaFolder.groups(config, ReplicaFolder.KEPT_SUFFIX));
        for (int group : ReplicaFolder.groups(config)) {
            ReplicaFolder folder = ReplicaFolder.of(config, group);
            folders.put(group, folder.owner().map(ReplicaFolder.Owner::id).orElse(UNKNOWN));
            if (folder.hasEnded()) {
                ended.add(group);
            }
        }
    }

    @Override
    public Holding holding(int group) {
        if (running.containsKey(group)) {
            return Holding.OPEN;
        }
        if (kept.contains(group)) {
            return Holding.NOTHING;
        }
        if (ended.contains(group)) {
            return Holding.ENDED;
        }
        if (node.stores(group)) {
            return isHalfFounded(group) || failures.isBeyondRepair(group) ? Holding.REMAINS : Holding.CLOSED;
        }
        return folders.containsKey(group)
                        || (uploads.has(group) && catalog.known().containsDeleted(group))
                ? Holding.REMAINS
                : Holding.NOTHING;
    }

    /** A founder creates the folder last, once the group has its first state. */
    private boolean isHalfFounded(int group) {
        return uploads.has(group)
                || (!folders.containsKey(group)
                        && listed(group)
                                .filter(entry -> entry.getPhase() == Namespace.Phase.FOUNDING)
                                .isPresent());
    }

    @Override
    public Optional<EngineStatus> status(int group) {
        return replica(group).map(OpenReplica::status);
    }

    Optional<OpenReplica> replica(int group) {
        return Optional.ofNullable(running.get(group));
    }

    /** Why a replica has stopped or cannot serve, until it does again or is deleted. */
    Optional<String> problem(int group) {
        return failures.problem(group).or(() -> replica(group).flatMap(OpenReplica::unsupported));
    }

    /** Whether the {@link #problem} is that this node lacks something that the replica needs. */
    boolean isUnsupported(int group) {
        return failures.isUnsupported(group)
                || replica(group).flatMap(OpenReplica::unsupported).isPresent();
    }

    UploadedBackups uploads() {
        return uploads;
    }

    /** The groups of which this node has anything. */
    Set<Integer> groups() {
        return Sets.difference(Sets.union(folders.keySet(), node.groups()), kept);
    }

    @Override
    public CompletionStage<?> found(int group) {
        return tasks.run(group, () -> {
            Namespace namespace = entry(group);

            if (namespace.hasRestore()) {
                uploads.found(namespace, tasks::requireOpen);
            } else {
                foundEmpty(namespace);
            }
            createFolder(namespace);
            uploads.delete(group);
        });
    }

    /**
     * Sessions, leases and watches are numbered by versions. So a successor continues above all earlier ones, as after
     * a restore.
     */
    private void foundEmpty(Namespace namespace) {
        node.found(namespace.getGroup(), namespace.getEngine(), namespace.getSettingsMap());
        if (Tombstones.mayHaveHadClients(catalog.known(), namespace.getName())) {
            node.beginWith(namespace.getGroup(), 1, out -> RestoredState.writeEmpty(1, out));
        }
    }

    @Override
    public CompletionStage<?> reserve(int group) {
        return tasks.run(group, () -> {
            uploads.delete(group);
            createFolder(entry(group));
        });
    }

    private void createFolder(Namespace namespace) throws IOException {
        folders.put(namespace.getGroup(), namespace.getId());
        ReplicaFolder.of(config, namespace.getGroup()).create(namespace);
    }

    @Override
    public CompletionStage<?> open(int group) {
        return tasks.run(group, () -> {
            Namespace namespace = entry(group);
            failures.requireDue(group);
            createFolder(namespace);
            try {
                start(namespace);
            } catch (ConsensusException e) {
                failures.add(namespace, e.error());
                throw e;
            }
        });
    }

    private void start(Namespace namespace) throws IOException {
        int group = namespace.getGroup();
        Path folder = ReplicaFolder.of(config, group).path();
        Optional<ConsensusError.Diverged> diverged = new DivergenceMark(folder).read();
        if (diverged.isPresent()) {
            throw diverged.get().asException();
        }
        OpenReplica started = opener.open(namespace, node, log);
        running.put(group, started);
        failures.remove(group);
        publish(started);
        LOG.info("node {} runs a replica of namespace {}", config.self(), namespace.getName());
        started.replica()
                .shutdown()
                .onFailure(opener.scheduler()::blocking)
                .thenAccept(why -> tasks.run(group, () -> stopFor(started, why)));
        if (new DamagedStore(folder).delete()) {
            LOG.warn(
                    "node {} is repaired: the store of namespace {} was damaged, and is built again from the snapshot and the log",
                    config.self(),
                    namespace.getName());
        }
    }

    /** A namespace that was deleted while it opened must not hide a new one of its name. */
    private synchronized void publish(OpenReplica started) {
        if (!catalog.known().containsDeleted(started.namespace().getGroup())) {
            open.add(started.namespace().getName(), started.replica());
        }
    }

    private void stopFor(OpenReplica failed, ConsensusError why) {
        int group = failed.namespace().getGroup();
        if (failed.equals(running.get(group))) {
            stop(group);
            failures.add(failed.namespace(), why);
        }
    }

    private void stop(int group) {
        OpenReplica stopped = running.remove(group);
        if (stopped != null) {
            open.remove(stopped.namespace().getName(), stopped.replica());
            stopped.close();
        }
    }

    /** Checks the next part of the store of the next replica. */
    CompletionStage<?> scrubNext() {
        Map.Entry<Integer, OpenReplica> next =
                Optional.ofNullable(running.higherEntry(scrubbed)).orElseGet(running::firstEntry);
        if (next == null) {
            return CompletableFuture.allOf();
        }
        scrubbed = next.getKey();
        return tasks.run(next.getKey(), () -> scrub(next.getKey()));
    }

    private void scrub(int group) {
        OpenReplica replica = running.get(group);
        try {
            if (replica != null) {
                replica.replica().store().scrub();
            }
        } catch (ConsensusException e) {
            stopFor(Objects.requireNonNull(replica), e.error());
        } catch (UncheckedIOException e) {
            LOG.warn("the scrub skips a file of a store: {}", e.getMessage());
        }
    }

    @Override
    public CompletionStage<?> end(int group) {
        return tasks.run(group, () -> {
            stop(group);
            ReplicaFolder.of(config, group).markEnded();
            ended.add(group);
        });
    }

    @Override
    public CompletionStage<?> delete(int group) {
        return tasks.run(group, () -> {
            NamespaceCatalog known = catalog.known();
            boolean isDeleted = known.containsDeleted(group);
            requireOwner(
                    group,
                    isDeleted ? known.getDeletedOrThrow(group) : entry(group).getId());
            if (Tombstones.wasAbsent(known, group, config.self()) && folders.containsKey(group)) {
                keep(group);
                return;
            }
            discard(group);
            if (isDeleted) {
                ReplicaFolder.of(config, group).delete();
                uploads.delete(group);
            }
            LOG.info("node {} has deleted its replica of group {}", config.self(), group);
        });
    }

    private void keep(int group) throws IOException {
        ReplicaFolder folder = ReplicaFolder.of(config, group);
        stop(group);
        opener.backups().removeSpool(group);
        DurableFiles.move(folder.path(), folder.kept().path());
        kept.add(group);
        forget(group);
        LOG.warn(
                "a namespace was deleted while node {} was out of reach, which keeps its replica in {}; save it with 'quorate cluster salvage --namespace {}', or delete that folder",
                config.self(),
                folder.kept().path(),
                folder.kept().path().getFileName());
    }

    private void discard(int group) throws IOException {
        stop(group);
        opener.backups().removeSpool(group);
        node.remove(group);

        ReplicaFolder.of(config, group).discard();
        forget(group);
    }

    private void forget(int group) {
        folders.remove(group);
        ended.remove(group);
        failures.remove(group);
    }

    /** The namespace of a group, if this node's files under that number belong to no other. */
    private Namespace entry(int group) {
        Namespace namespace = listed(group).orElseThrow(() -> new IllegalStateException("its namespace was deleted"));
        requireOwner(group, namespace.getId());
        return namespace;
    }

    private Optional<Namespace> listed(int group) {
        return catalog.known().getNamespacesList().stream()
                .filter(each -> each.getGroup() == group)
                .findFirst();
    }

    private void requireOwner(int group, long id) {
        long owner = folders.getOrDefault(group, UNKNOWN);
        if (owner != UNKNOWN && owner != id) {
            throw new IllegalStateException(ReplicaFolder.of(config, group).path()
                    + " belongs to a namespace that the catalog does not have; stop the node, move "
                    + ReplicaFolder.parentOf(config)
                    + " away, start it, and run 'quorate cluster replace "
                    + config.self()
                    + "'");
        }
    }

    /** Stops all replicas. Blocks. */
    void close() {
        tasks.close();
        List.copyOf(running.keySet()).forEach(this::stop);
    }
}
