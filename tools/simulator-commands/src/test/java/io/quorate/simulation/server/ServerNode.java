package io.quorate.simulation.server;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.StateMachine;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.digest.DivergenceMonitor;
import io.quorate.server.digest.LatestDigests;
import io.quorate.server.group.KvGroup;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimServer;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/** One boot of a node of a {@link ServerWorld}: its server, its digests and its client. */
final class ServerNode implements SimServer.Instance {
    private static final long CLIENT_PERIOD_MILLIS = 8;
    private static final double SHARE_AT_FOLLOWER = 0.1;
    private static final Bytes KEY = Bytes.utf8("key");

    private final ServerWorld world;
    private final SimHost host;
    private final VersionedStore store;
    private final LatestDigests digests;
    private final boolean isUpgraded;
    private SimulatedServer server;
    private ConsensusEngine engine;

    ServerNode(ServerWorld world, SimHost host, VersionedStore store, boolean isUpgraded) {
        this.world = world;
        this.host = host;
        this.store = store;
        this.isUpgraded = isUpgraded;
        this.digests =
                new LatestDigests(SimulatedServer.config(host), store, Runnable::run, new HostScheduler(host, () -> 0));
    }

    @Override
    public StateMachine machine() {
        return digests.takenFrom(new KvStateMachine(store));
    }

    @Override
    public void start(ConsensusEngine started) {
        engine = started;
        SimulatedServer.Condition condition = new SimulatedServer.Condition(
                isUpgraded, () -> world.clockErrorMillis(host), () -> world.isDiskFull(host.id()), List.of(digests));
        server = new SimulatedServer(host, engine, store, condition);
        KvGroup group = server.group();
        DivergenceMonitor divergence = new DivergenceMonitor(
                host.id(), engine, digests, group.node().peers(), group.database(), server.scheduler());
        divergence.onDivergence(error -> {
            world.diverged(host.id());
            host.restart();
        });
        divergence.start();
        server.scheduler().every(CLIENT_PERIOD_MILLIS, this::actAsClient);
    }

    /**
     * Calls the versioned program. While faults are injected, it also writes keys that expire, and has followers
     * forward its calls.
     */
    private void actAsClient() {
        boolean leads = engine.status().leading();
        if (host.haveFaultsStopped()) {
            if (leads && world.needsWrites()) {
                callProgram();
            }
        } else if (leads && world.random().chance(0.3)) {
            Bytes key = KEY.concat(Bytes.utf8("-" + world.random().below(5)));
            write(TimeToLive.put("default", key, KEY, world.random().between(1, 2_000)));
        } else if (leads || world.random().chance(SHARE_AT_FOLLOWER)) {
            callProgram();
        }
    }

    private void callProgram() {
        Bytes call = world.calls.next();
        boolean isAtLeader = engine.status().leading();
        write(new ProgramCall(ServerWorld.PROGRAM, List.of(call))).whenComplete((reply, failure) -> {
            if (!host.isDead()) {
                world.calls.answered(call, failure).ifPresent(host::fail);
                world.answered(host, isAtLeader, reply, failure);
            }
        });
    }

    private CompletionStage<WriteReply> write(ProgramCall call) {
        WriteRequest.Builder request = WriteRequest.newBuilder();
        request.getProgramCallBuilder().setProgram(call.program());
        for (Bytes argument : call.arguments()) {
            request.getProgramCallBuilder().addArguments(ByteString.copyFrom(argument.asByteBuffer()));
        }
        return server.serviceOfClient().call(KvMethod.WRITE, request.build());
    }

    VersionedStore store() {
        return store;
    }

    OptionalLong clockAheadMillis() {
        return server == null ? OptionalLong.empty() : server.group().clocks().aheadMillis();
    }

    /** How far the node's estimate of the cluster's time is from the true time. */
    long timeErrorMillis() {
        return server == null
                ? 0
                : server.group().clocks().clusterMillis() - HostScheduler.START_MILLIS - host.worldMillis();
    }
}
