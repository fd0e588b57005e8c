package io.quorate.server.simulation;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.kv.KvStore;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.clock.Clocks;
import io.quorate.server.clock.DeadlineGate;
import io.quorate.server.clock.TimeCorrection;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.digest.Digests;
import io.quorate.server.digest.DivergenceMonitor;
import io.quorate.server.disk.DiskFullGuard;
import io.quorate.server.kv.HistoryRelease;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.Features;
import io.quorate.server.peer.LegacyExchange;
import io.quorate.server.peer.PeerConnections;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.PeerExchange;
import io.quorate.server.program.KeyExpiry;
import io.quorate.server.program.MemberPrograms;
import io.quorate.server.program.ProgramCommands;
import io.quorate.server.program.StateUpgrade;
import io.quorate.server.program.WakeUps;
import io.quorate.server.thread.Scheduler;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimServer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** One boot of a server in the simulator: the real protocols, wired as the container wires them. */
final class SimulatedNode implements SimServer.Instance, Scheduler {
    private static final long CLIENT_PERIOD_MILLIS = 8;
    private static final Bytes KEY = Bytes.utf8("key");

    private final ServerWorld world;
    private final SimHost host;
    private final NodeConfig config;
    private final VersionedStore store;
    private final Digests digests;
    private final Features features;
    private Clocks clocks;
    private ReplicatedDatabase database;
    private ProgramCommands programs;
    private TimeCorrection correction;
    private DeadlineGate gate;
    private ConsensusEngine engine;

    SimulatedNode(
            ServerWorld world,
            SimHost host,
            NodeConfig config,
            KvStore data,
            Programs available,
            boolean agreesToUpgrade) {
        this.world = world;
        this.host = host;
        this.config = config;
        this.store = new VersionedStore(data, ServerWorld.WINDOW, available);
        this.digests = new Digests(config, store, Runnable::run, this);
        this.features = Features.of(available, agreesToUpgrade);
    }

    @Override
    public StateMachine machine() {
        return digests.takenFrom(new KvStateMachine(store));
    }

    @Override
    public void start(ConsensusEngine started) {
        engine = started;
        NodeId self = host.id();
        PeerDirectory peers = new PeerDirectory(self, features, host.transport(), this);
        MemberPrograms members = new MemberPrograms(peers, store);
        clocks = new Clocks(self, engine, store, peers, this);
        database =
                new ReplicatedDatabase(
                        engine,
                        store,
                        config.kvLimits(),
                        Runnable::run,
                        Runnable::run,
                        clocks::commandMillis,
                        clocks::readMillis,
                        bytes -> Optional.empty());
        programs = new ProgramCommands(config, engine, members, clocks, this);
        DiskFullGuard disk =
                new DiskFullGuard(engine, database, () -> world.isDiskFull(self), peers, this);
        DivergenceMonitor divergence =
                new DivergenceMonitor(self, engine, digests, peers, database, this);
        divergence.onDivergence(
                error -> {
                    world.diverged(self);
                    host.restart();
                });
        PeerConnections noClientPorts =
                new PeerConnections(
                        address -> {
                            throw new IllegalStateException("no client port");
                        },
                        Runnable::run,
                        this::nanoTime);
        LegacyExchange legacy =
                new LegacyExchange(config, host.transport(), engine, peers, noClientPorts, this);
        correction =
                new TimeCorrection(
                        config, engine, store, database, clocks, peers, host.transport(), this);
        gate = new DeadlineGate(config, engine, clocks, correction, this);
        List.of(
                        clocks,
                        disk,
                        divergence,
                        new PeerExchange(
                                config,
                                host.transport(),
                                peers,
                                legacy,
                                List.of(disk, digests),
                                this),
                        correction,
                        new KeyExpiry(engine, store, database, members, clocks, this),
                        new WakeUps(store, database, gate, programs, clocks, this),
                        new StateUpgrade(config, engine, store, database, peers, this),
                        new HistoryRelease(store, database, engine, this))
                .forEach(NodeService::start);
        every(CLIENT_PERIOD_MILLIS, this::actAsClient);
    }

    /** Calls the versioned program, and while faults are injected also writes keys that expire. */
    private void actAsClient() {
        if (!engine.status().leading() || (host.haveFaultsStopped() && !world.needsWrites())) {
            return;
        }
        ProgramCall call =
                !host.haveFaultsStopped() && world.random().chance(0.3)
                        ? TimeToLive.put(
                                "default",
                                KEY.concat(Bytes.utf8("-" + world.random().below(5))),
                                KEY,
                                world.random().between(1, 2_000))
                        : ProgramCall.of(ServerWorld.PROGRAM);
        programs.of(call)
                .thenCompose(run -> gate.pass(() -> database.run(run, Optional.empty())))
                .whenComplete((reply, failure) -> world.answered(host, reply, failure));
    }

    VersionedStore store() {
        return store;
    }

    OptionalLong clockAheadMillis() {
        return clocks == null ? OptionalLong.empty() : clocks.aheadMillis();
    }

    /** How far the node's estimate of the cluster's time is from the true time. */
    long timeErrorMillis() {
        return clocks == null
                ? 0
                : clocks.clusterMillis() - ServerWorld.START_MILLIS - host.worldMillis();
    }

    boolean reportsWrongTime() {
        StatusReply.Builder status = StatusReply.newBuilder();
        if (correction != null) {
            correction.addTo(status);
        }
        return status.getConcernsCount() > 0;
    }

    @Override
    public void after(long delayMillis, Runnable task) {
        host.after(TimeUnit.MILLISECONDS.toNanos(delayMillis), task);
    }

    @Override
    public void blocking(Runnable task) {
        after(1, task);
    }

    @Override
    public long nanoTime() {
        return host.nanoTime();
    }

    @Override
    public long wallMillis() {
        return ServerWorld.START_MILLIS + host.worldMillis() + world.clockErrorMillis(host);
    }
}
