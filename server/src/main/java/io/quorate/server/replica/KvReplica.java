package io.quorate.server.replica;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.Transport;
import io.quorate.kv.KvStore;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.server.access.Gate;
import io.quorate.server.admin.AdminService;
import io.quorate.server.backup.BackupService;
import io.quorate.server.backup.BackupValues;
import io.quorate.server.backup.NodeBackups;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.DivergenceMonitor;
import io.quorate.server.disk.DiskMonitor;
import io.quorate.server.disk.ShortageWatch;
import io.quorate.server.disk.SnapshotWatch;
import io.quorate.server.disk.SpaceRecovery;
import io.quorate.server.frontend.FrontEndOpener;
import io.quorate.server.frontend.HealthReports;
import io.quorate.server.group.Consensus;
import io.quorate.server.group.EngineService;
import io.quorate.server.group.KvGroup;
import io.quorate.server.group.SharedParts;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.lifecycle.Services;
import io.quorate.server.lifecycle.StopSignal;
import io.quorate.server.meter.Meters;
import io.quorate.server.meter.NodeHistory;
import io.quorate.server.observe.ReplicaPages;
import io.quorate.server.peer.Features;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.status.EngineReport;
import io.quorate.server.status.OpenPorts;
import io.quorate.server.status.StatusAssembler;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.users.StoredUsers;
import java.util.Optional;

/**
 * One node's replica of a namespace, be it {@code default}, a further one or a simulated one. The constructor builds
 * all its parts, and adds them to the {@link ReplicaHome#services}. The owner then adds what only its kind of replica
 * has, and starts those.
 */
public final class KvReplica implements NodeInfoPart {
    private final StoredState state;
    private final Consensus consensus;
    private final StopSignal stop = new StopSignal();
    private final KvGroup group;
    private final DivergenceMonitor divergence;
    private final ReplicaStatusParts status;
    private final ReplicaClients clients;
    private final ReplicaPages pages;
    private final Shutdown shutdown;

    /** @param consensus applies its commands to the machine of {@code state} */
    public KvReplica(StoredState state, Consensus consensus) {
        ReplicaHome home = state.home;
        this.state = state;
        this.consensus = consensus;
        home.services().addResource(consensus.stop()::run);
        this.group =
                home.services().add(new KvGroup(sharedParts(state), home.group(), consensus.engine(), state.versions));
        this.divergence = home.services()
                .add(new DivergenceMonitor(
                        home.config().self(),
                        consensus.engine(),
                        state.digests,
                        peers(),
                        group.database(),
                        home.scheduler()));
        this.status = new ReplicaStatusParts(state, consensus, group, divergence);
        this.clients = new ReplicaClients(state, consensus, group, status);
        this.pages = home.services()
                .add(new ReplicaPages(
                        status.view,
                        group,
                        status.meters,
                        new BackupValues(state.backups, home.config()),
                        status.top,
                        clients.gate));
        this.shutdown = new Shutdown(group, consensus, status.health, status.ports, stop, divergence);
        addUpkeep(home);
    }

    private static SharedParts sharedParts(StoredState state) {
        ReplicaHome home = state.home;
        NodeConfig config = home.config();
        Transport transport = home.node().transport();
        Features features = Features.of(state.versions.programs().available(), !config.allowsDowngrade());
        return new SharedParts(
                config,
                transport,
                new PeerDirectory(config.self(), features, transport, home.scheduler()),
                home.node().disk(),
                home.readers(),
                home.scheduler());
    }

    /** Adds the parts that run the engine, and that look after the replica's files. */
    private void addUpkeep(ReplicaHome home) {
        Services services = home.services();
        NodeConfig config = home.config();
        Scheduler scheduler = home.scheduler();
        DiskMonitor disk = home.node().disk();
        Optional<StoredGroup> log = home.log().map(ReplicaHome.Log::stored);
        services.add(new ShortageWatch(state.store, log, disk, scheduler, stop));
        services.add(new EngineService(
                config.dataDirectory(), consensus, state.machine(), group.missingPrograms(), stop, scheduler));
        services.add(new SpaceRecovery(config, disk, state.store, engine(), scheduler));
        status().add(services.add(
                new BackupService(state.backups, consensus, home.node().history(), state.digests, group.clocks())));
        consensus
                .switchable()
                .ifPresent(engine -> status().add(services.add(
                        new SnapshotWatch(config.self(), engine, log.orElseThrow(), state.store, scheduler))));
    }

    /** Gives the replica a front end for each protocol. Call it once, before the start. */
    public void serveThrough(FrontEndOpener opener) {
        clients.serveThrough(opener);
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        group.addTo(info);
        state.digests.addTo(info);
        status.addTo(info);
        clients.users.addTo(info);
    }

    public ReplicaHome home() {
        return state.home;
    }

    public KvStore store() {
        return state.store;
    }

    public VersionedStore versions() {
        return state.versions;
    }

    public NodeBackups backups() {
        return state.backups;
    }

    public Consensus consensus() {
        return consensus;
    }

    public ConsensusEngine engine() {
        return consensus.engine();
    }

    public KvGroup group() {
        return group;
    }

    public PeerDirectory peers() {
        return group.node().peers();
    }

    public DivergenceMonitor divergence() {
        return divergence;
    }

    public StatusAssembler status() {
        return status.all;
    }

    public EngineReport engineReport() {
        return status.report;
    }

    public NodeHistory history() {
        return status.history;
    }

    public Meters meters() {
        return status.meters;
    }

    public OpenPorts ports() {
        return status.ports;
    }

    public HealthReports health() {
        return status.health;
    }

    /** Whether its status has a concern. */
    public boolean needsPerson() {
        return status.own.needsPerson();
    }

    public StoredUsers users() {
        return clients.users;
    }

    public Gate gate() {
        return clients.gate;
    }

    /** The handlers of operators' calls; empty on a standalone node. */
    public Optional<MethodTable> adminCalls() {
        return clients.admin.map(AdminService::calls);
    }

    public ReplicaPages pages() {
        return pages;
    }

    public StopSignal stopSignal() {
        return stop;
    }

    public Shutdown shutdown() {
        return shutdown;
    }
}
