package io.quorate.simulation.resp;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.StateMachine;
import io.quorate.kv.resp.SimulatedFrontEnd;
import io.quorate.simulation.server.SimulatedServer;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** One boot of a node: a server, the Redis front end above it, and its clients. */
final class RespNode implements SimServer.Instance {
    private static final long TICK_MILLIS = 20;

    /** The kinds of the node's connections. One that is closed is opened again. */
    private static final List<BiFunction<RespWorld, RespNode, RespClient>> KINDS = List.of(
            PipeliningClient::new,
            PipeliningClient::new,
            BlockingClient::new,
            BlockingClient::new,
            SubscribingClient::new,
            CachingClient::new);

    final SimHost host;
    final SimRandom random;

    private final RespWorld world;
    private final ListeningReplica replica;
    private final RespClient[] clients = new RespClient[KINDS.size()];
    private ConsensusEngine engine;
    private SimulatedFrontEnd frontEnd;

    RespNode(RespWorld world, SimHost host, ListeningReplica replica) {
        this.world = world;
        this.host = host;
        this.random = host.random("clients");
        this.replica = replica;
    }

    @Override
    public StateMachine machine() {
        return replica;
    }

    @Override
    public void start(ConsensusEngine started) {
        engine = started;
        SimulatedServer server = new SimulatedServer(host, engine, replica.store());
        frontEnd = new SimulatedFrontEnd(server, server.scheduler());
        server.scheduler().every(TICK_MILLIS, this::tick);
    }

    SimulatedFrontEnd frontEnd() {
        return frontEnd;
    }

    private void tick() {
        if (host.haveFaultsStopped()) {
            return;
        }
        if (world.isOpen()) {
            letClientsAct();
        } else if (engine.status().leading()) {
            engine.propose(world.opening(host.worldMillis()));
        }
    }

    private void letClientsAct() {
        for (int i = 0; i < clients.length; i++) {
            if (clients[i] == null || !clients[i].isOpen()) {
                clients[i] = KINDS.get(i).apply(world, this);
            }
            clients[i].act();
        }
    }

    /** The number of open connections that have asked for a channel, or for a pattern. */
    long subscribers(boolean ofPattern) {
        return Arrays.stream(clients)
                .filter(client -> client instanceof SubscribingClient each
                        && each.isOpen()
                        && !host.isDead()
                        && each.isSubscribed(ofPattern))
                .count();
    }

    Optional<String> pendingGoal() {
        return Arrays.stream(clients)
                .filter(client -> client != null && client.isOpen() && !host.isDead())
                .flatMap(client -> client.pendingGoal().stream())
                .map(goal -> "at node " + host.id() + ", " + goal)
                .findFirst();
    }
}
