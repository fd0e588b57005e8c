package io.quorate.simulation.etcd;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.StateMachine;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.StoreLoops;
import io.quorate.kv.etcd.store.StoreSettings;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.state.KvStateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.simulation.server.HostScheduler;
import io.quorate.simulation.server.SimulatedServer;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.time.Duration;

/** One boot of a node: a server, etcd's store above it, and its clients. */
final class EtcdNode implements SimServer.Instance {

    private static final long TICK_MILLIS = 20;
    private static final int CALLS_MAX = 6;

    /** So small that a stalled stream soon makes its watchers read from the store. */
    private static final int BUFFER_BYTES = 96 << 10;

    private final EtcdWorld world;
    private final SimHost host;
    private final SimRandom random;
    private final VersionedStore state;
    private ConsensusEngine engine;
    private EtcdStore store;
    private int calls;

    EtcdNode(EtcdWorld world, SimHost host) {
        this.world = world;
        this.host = host;
        this.random = host.random("etcd");
        this.state = world.newStore();
    }

    SimHost host() {
        return host;
    }

    EtcdStore store() {
        return store;
    }

    @Override
    public StateMachine machine() {
        return new KvStateMachine(state);
    }

    @Override
    public void start(ConsensusEngine started) {
        engine = started;
        SimulatedServer server = new SimulatedServer(host, engine, state);
        HostScheduler loop = server.scheduler();
        store = EtcdStore.start(
                server,
                new BufferLimit(BUFFER_BYTES, loop::nanoTime),
                new StoreSettings(Duration.ZERO, 0, Duration.ofMillis(300)),
                new StoreLoops(loop, loop, loop, () -> {}));
        loop.every(TICK_MILLIS, this::tick);
        readSoon();
    }

    /** Reads serializably while this node is most likely to be behind. */
    void readSoon() {
        if (store != null && !host.haveFaultsStopped()) {
            host.after(0, () -> readSerializably(world.requests.range()));
        }
    }

    private void tick() {
        world.watchClients.forEach(client -> client.tick(this));
        if (!host.haveFaultsStopped()) {
            for (int i = random.chance(0.3) ? random.below(4) : 0; i > 0 && calls < CALLS_MAX; i--) {
                Request request = world.requests.next();
                if (request instanceof Request.Range range && random.chance(0.3)) {
                    readSerializably(range);
                } else {
                    call(request, false);
                }
            }
        } else if (calls == 0
                && world.model.compacted() < world.model.revision()
                && engine.status().leading()) {
            call(new Request.Compact(world.model.revision()), false);
        }
    }

    /** Often reads at the revision that another node has just returned, as Go's STM does. */
    private void readSerializably(Request.Range range) {
        call(random.chance(0.4) ? new Request.Range(range.selection(), world.acknowledged()) : range, true);
    }

    private void call(Request request, boolean isSerializable) {
        calls++;
        world.call(this, request, isSerializable).whenComplete((nothing, failure) -> {
            calls--;
            if (!request.isReadOnly() && !host.isDead() && random.chance(0.3)) {
                world.nodes().forEach(EtcdNode::readSoon);
            }
        });
    }
}
