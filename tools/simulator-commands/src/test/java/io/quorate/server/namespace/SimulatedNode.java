package io.quorate.server.namespace;

import io.quorate.admin.v1.NamespaceLog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvStore;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.generation.Engines;
import io.quorate.server.audit.AuditWriter;
import io.quorate.server.backup.NodeBackups;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.catalog.SavedCatalog;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.credentials.NodeCredentials;
import io.quorate.server.disk.DiskMonitor;
import io.quorate.server.forward.PeerForwarding;
import io.quorate.server.group.Consensus;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.lifecycle.Services;
import io.quorate.server.paging.PagePool;
import io.quorate.server.peer.PeerConnections;
import io.quorate.server.peer.PeerExchange;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.placement.Overviews;
import io.quorate.server.placement.moves.LocalReplicas;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.replica.NodeResources;
import io.quorate.server.replica.OpenNamespaces;
import io.quorate.server.replica.ReplicaHome;
import io.quorate.server.replica.StoredState;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.users.UserScope;
import io.quorate.server.users.UserThreads;
import io.quorate.simulation.server.HostScheduler;
import io.quorate.simulation.server.SimulatedServer;
import io.quorate.testkit.sim.SimHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A server's own replicas, catalog and {@link NamespaceHost} in a simulated process. It takes the place of the
 * container, and has no ports.
 */
public final class SimulatedNode {
    /** The shared log on a simulated disk. */
    public interface Log extends LogFiles {}

    private final ReplicaHome home;
    private final Scheduler scheduler;
    private final StoredState state;
    private KvReplica ofDefault;
    private LocalCatalog catalog;
    private ReplicaReports reports;
    private NamespaceHost namespaces;

    /** @param folder a real one, for the small files beside the logs */
    public SimulatedNode(SimHost host, Path folder, Function<KvStore, VersionedStore> versioning) throws IOException {
        this(host, SimulatedServer.config(host, folder, 0), versioning);
    }

    public SimulatedNode(SimHost host, NodeConfig config, Function<KvStore, VersionedStore> versioning)
            throws IOException {
        Path folder = config.dataDirectory();
        this.scheduler = new HostScheduler(host, () -> 0);
        // The real disk's free space must not reach the world.
        DiskMonitor disk = new DiskMonitor(config.forNamespace(folder.resolve("absent"), ""), scheduler);
        NodeResources node = new NodeResources(
                host.transport(),
                Optional.empty(),
                Engines.onClassPath(config::engineSettings),
                disk,
                new NodeCredentials(config, scheduler),
                new PeerConnections(
                        address -> {
                            throw new UnsupportedOperationException("no ports");
                        },
                        scheduler::blocking,
                        scheduler),
                new AuditWriter(config, scheduler),
                new UserThreads(scheduler));
        this.home = new ReplicaHome(
                node,
                0,
                config,
                new Services("node " + host.id()),
                Optional.empty(),
                new ReplicaHome.Threads(scheduler, new Readers(scheduler::blocking), scheduler::blocking),
                ProcessLimits.current().clientBudget(config),
                new UserScope.OfDefault());
        KvStore store = SimulatedServer.emptyStore();
        VersionedStore versions = versioning.apply(store);
        this.state = new StoredState(home, store, versions, new NodeBackups(config, Optional.empty(), versions));
    }

    public StateMachine machine() {
        return state.machine();
    }

    /**
     * @param engine that of {@code default}, which the simulator starts and stops
     * @param hosts whether the node runs further namespaces
     */
    public void start(
            ConsensusEngine engine,
            Log log,
            UnaryOperator<LocalReplicas> observer,
            Supplier<List<NamespaceNode>> nodes,
            boolean hosts) {
        NodeConfig config = home.config();
        Services services = home.services();
        ofDefault = new KvReplica(state, new Consensus(engine, Optional.empty(), () -> {}, () -> {}));
        servePeers(ofDefault);
        catalog = services.add(new LocalCatalog(ofDefault.group(), ofDefault.versions(), Optional::empty));
        reports = new ReplicaReports(config.self(), ofDefault.peers());
        SavedCatalog saved = services.add(new SavedCatalog(config, catalog, scheduler));
        namespaces = new NamespaceHost(
                new ReplicaOpener(
                        ofDefault,
                        catalog,
                        (entry, replica) -> servePeers(replica),
                        new PagePool(Path.of("unused"), Long.MAX_VALUE)),
                new SharedLog(config, log, catalog, saved, () -> Overviews.of(catalog.known(), nodes.get())),
                engine,
                new OpenNamespaces(),
                reports);
        namespaces.observe(observer);
        if (hosts) {
            services.add(namespaces);
        }
        services.add(new PeerExchange(
                config,
                home.node().transport(),
                ofDefault.peers(),
                List.of(ofDefault, catalog, namespaces, SimulatedNode::dropProblems),
                scheduler));
        services.start();
    }

    /** They name the real folder, on which a world must not depend. */
    private static void dropProblems(NodeInfo.Builder info) {
        Map.copyOf(info.getNamespacesMap())
                .forEach((group, report) -> info.putNamespaces(
                        group,
                        report.toBuilder()
                                .setState(report.getState().toBuilder().clearProblem())
                                .build()));
    }

    private static void servePeers(KvReplica replica) {
        MethodTable handlers = new MethodTable(new Failures(member -> ""));
        KvService batches =
                replica.group().forwardingFor(handlers, member -> "").localBatches();
        replica.group().peerForwarding().serve(new PeerForwarding.Services(handlers, batches, handlers));
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    public KvReplica ofDefault() {
        return ofDefault;
    }

    public LocalCatalog catalog() {
        return catalog;
    }

    public NamespaceLog log() {
        return reports.ownLog();
    }

    /** What the node reports of the replicas that it has or should have. */
    public Map<Integer, ReplicaState> states() {
        return reports.of(home.config().self());
    }

    public Optional<KvReplica> replica(int group) {
        return namespaces.replica(group).map(OpenReplica::replica);
    }
}
