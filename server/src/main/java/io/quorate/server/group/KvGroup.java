package io.quorate.server.group;

import com.google.common.collect.Lists;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.Member;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.clock.Clocks;
import io.quorate.server.clock.DeadlineGate;
import io.quorate.server.clock.TimeCorrection;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.disk.DiskFullGuard;
import io.quorate.server.forward.ForwardingService;
import io.quorate.server.forward.PeerForwarding;
import io.quorate.server.kv.BatchWrites;
import io.quorate.server.kv.DatabaseService;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.FaultyDatabase;
import io.quorate.server.kv.HistoryRelease;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.kv.Watches;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.ReplicaLag;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.program.KeyExpiry;
import io.quorate.server.program.MemberPrograms;
import io.quorate.server.program.MissingPrograms;
import io.quorate.server.program.ProgramCommands;
import io.quorate.server.program.QueryVersions;
import io.quorate.server.program.StateResumption;
import io.quorate.server.program.StateUpgrade;
import io.quorate.server.program.WakeUps;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The key-value parts of one group at one node, above the group's engine and store: the database and the handlers of
 * its calls, its time, its programs and its expiry. A real node and the simulator both build them here.
 *
 * <p>The parts have no thread, clock or connection but those of the {@link SharedParts}, and no static state. So a
 * process may have many groups, and a simulated one depends on its seed alone.
 */
public final class KvGroup implements NodeService, StatusPart, NodeInfoPart {
    private static final Logger LOG = LoggerFactory.getLogger(KvGroup.class);

    /** The errors of local queries never name a leader, so they need no addresses. */
    private static final Failures LOCAL_FAILURES = new Failures(member -> "");

    private final SharedParts node;
    private final ConsensusEngine engine;
    private final VersionedStore store;
    private final Clocks clocks;
    private final ReplicatedDatabase database;
    private final TimeCorrection correction;
    private final MemberPrograms members;
    private final ProgramCommands programs;
    private final MissingPrograms missing;
    private final StateResumption resumption;
    private final DiskFullGuard disks;
    private final KvDatabase clientDatabase;
    private final Watches watches;
    private final DatabaseService calls;
    private final BatchWrites batches;
    private final PeerForwarding forwarding;
    private final ReplicaLag lag;
    private final List<NodeService> services;

    /**
     * Builds the parts, without starting them. Owns neither engine nor store.
     *
     * @param number the group's number on the transport
     * @param engine applies the group's commands to {@code store}
     */
    public KvGroup(SharedParts node, int number, ConsensusEngine engine, VersionedStore store) {
        NodeConfig config = node.config();
        PeerDirectory peers = node.peers();
        Scheduler scheduler = node.scheduler();
        this.node = node;
        this.engine = engine;
        this.store = store;
        store.programs().setQueryLimits(config.callLimits());
        this.clocks = new Clocks(config.self(), engine, store, peers, scheduler);
        this.database = database(node, engine, store, clocks);
        this.correction = new TimeCorrection(config, engine, store, database, clocks, node.transport(), scheduler);
        DeadlineGate gate =
                new DeadlineGate(config.engineLimits().proposalTimeout(), engine, clocks, correction, scheduler);
        this.members = new MemberPrograms(peers, store);
        this.programs = new ProgramCommands(config, engine, members, clocks, scheduler);
        this.missing = new MissingPrograms(engine, store, members, peers, scheduler);
        this.resumption = new StateResumption(config, engine, store, database, peers, scheduler);
        this.disks = new DiskFullGuard(
                engine,
                database,
                store,
                new DiskFullGuard.NodeParts(
                        node.disk(), peers, node.readers(), scheduler, config.mode() != DeploymentMode.STANDALONE));
        this.clientDatabase = config.faultInjection() ? withFaults(node, database) : database;
        this.watches = new Watches(
                clientDatabase, ProcessLimits.current(), node.readers().forWakingWatches(), scheduler);
        this.calls = new DatabaseService(
                clientDatabase, watches, programs::of, gate, node.readers().forQueries());
        this.batches = new BatchWrites(
                database,
                clientDatabase,
                store.programs().available(),
                config.kvLimits(),
                new BatchWrites.Proposing(programs::of, members::mayMergeCalls, gate),
                scheduler);
        this.forwarding = new PeerForwarding(config, number, node.transport(), peers, scheduler);
        forwarding.onBatch(database::onForwardedBy);
        this.lag = new ReplicaLag(engine, peers, scheduler);
        this.services = List.of(
                forwarding,
                clocks,
                correction,
                gate,
                missing,
                resumption,
                disks,
                new QueryVersions(engine, store, members),
                new KeyExpiry(engine, store, database, members, clocks, scheduler),
                new WakeUps(store, database, gate, programs, clocks, scheduler),
                new StateUpgrade(config, engine, store, database, peers, scheduler),
                new HistoryRelease(store, database, engine, scheduler));
    }

    private static ReplicatedDatabase database(
            SharedParts node, ConsensusEngine engine, VersionedStore store, Clocks clocks) {
        return new ReplicatedDatabase(
                engine,
                store,
                node.config().kvLimits(),
                node.readers(),
                node.scheduler(),
                clocks::commandMillis,
                clocks::readMillis,
                bytes -> node.peers().unableToReceive(bytes, engine.status().membership()));
    }

    private static KvDatabase withFaults(SharedParts node, KvDatabase database) {
        LOG.warn(
                "node {} simulates faults for every client that requests them",
                node.config().self());
        return new FaultyDatabase(
                database,
                node.scheduler()::nanoTime,
                () -> ThreadLocalRandom.current().nextDouble());
    }

    /** Starts the background work. The engine must have started. */
    @Override
    public void start() {
        services.forEach(NodeService::start);
    }

    @Override
    public void stop() {
        watches.close();
        Lists.reverse(services).forEach(NodeService::stop);
    }

    /** Registers the handlers of the calls that read or write data. */
    public void addTo(MethodTable table) {
        calls.addTo(table);
    }

    /**
     * Registers the handlers in a table, and returns the service that forwards what they refuse.
     *
     * @param callersAddress returns the address at which a member serves the protocol of the service's callers
     */
    public ForwardingService forwardingFor(MethodTable table, IntFunction<String> callersAddress) {
        addTo(table);
        NodeConfig config = node.config();
        // Injected faults hit a follower's writes too, so these must pass its handlers.
        Supplier<Optional<Member>> redirectsTo = config.faultInjection() ? Optional::empty : database::redirectsTo;
        return new ForwardingService(
                new ForwardingService.GroupParts(
                        redirectsTo,
                        lag::needsLeaderForReads,
                        batches,
                        forwarding,
                        config.engineLimits().proposalTimeout().toNanos(),
                        node.scheduler()),
                table,
                callersAddress);
    }

    public PeerForwarding peerForwarding() {
        return forwarding;
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        clocks.addTo(status);
        correction.addTo(status);
        missing.addTo(status);
        status.putAllCounters(store.counters());
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        disks.addTo(info);
        lag.addTo(info);
        info.setCallBytesMax(node.config().callLimits().bytesMax());
    }

    /** See {@link KvNode#queryLocally}. */
    public CompletionStage<Bytes> queryLocally(ProgramCall call, KvNode.QueryPool pool) {
        return database.queryLocally(call, pool == KvNode.QueryPool.WATCHES)
                .exceptionallyCompose(failure -> CompletableFuture.failedStage(LOCAL_FAILURES.of(failure)));
    }

    /** See {@link KvNode#runningCall}. */
    public long runningCall() {
        return store.programs().runningCall();
    }

    /** See {@link KvNode#listen}. */
    public Runnable listen(String program, ProgramListener listener) {
        return store.programs().listen(program, listener);
    }

    public SharedParts node() {
        return node;
    }

    public ConsensusEngine engine() {
        return engine;
    }

    public ReplicaLag lag() {
        return lag;
    }

    public Clocks clocks() {
        return clocks;
    }

    public ReplicatedDatabase database() {
        return database;
    }

    /** The database as clients see it, with injected faults if the config allows them. */
    public KvDatabase clientDatabase() {
        return clientDatabase;
    }

    public Watches watches() {
        return watches;
    }

    public MemberPrograms memberPrograms() {
        return members;
    }

    public ProgramCommands programCommands() {
        return programs;
    }

    public MissingPrograms missingPrograms() {
        return missing;
    }

    public StateResumption resumption() {
        return resumption;
    }

    public DiskFullGuard diskFullGuard() {
        return disks;
    }
}
