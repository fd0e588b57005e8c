package io.quorate.simulation.remote;

import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Codec;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.runtime.caller.CallerService;
import io.quorate.runtime.caller.Decoding;
import io.quorate.runtime.host.AnswerRoom;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.support.session.ClusterCheck;
import io.quorate.testkit.sim.SimHost;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/**
 * Carries the messages between the clients and the ports of one world over its simulated network, which delays,
 * reorders and loses them. As over TCP, none arrives twice.
 */
final class Links {

    private static final int GROUP = 20;
    private static final long LOCAL_NANOS = 100_000;

    /** A process, and the service of its client port. */
    record Port(SimHost host, CallerService service) {}

    private final Map<String, Port> ports = new HashMap<>();
    private final Map<Long, Runnable> inTransit = new HashMap<>();
    private final Map<SimHost, Queue<Runnable>> local = new HashMap<>();
    private final ClusterId cluster;
    private long sent;

    /** The share of the calls whose connection breaks if they last long. */
    final double breakShare;

    Links(ClusterId cluster, double breakShare) {
        this.breakShare = breakShare;
        this.cluster = cluster;
    }

    static String endpointOf(NodeId node) {
        return "node-" + node.value() + ":1";
    }

    /** Opens the client port of a replica. */
    void open(SimHost host, EngineContext context, ConsensusEngine engine, ReplicaSessions sessions) {
        CallerService service = new CallerService(
                context,
                engine,
                sessions,
                new InPlaceReads(sessions),
                new AnswerRoom(),
                Decoding.IN_PLACE,
                host.random("port")::nextLong,
                new ClusterCheck(cluster, () -> List.of("simulated"), "", () -> 0, () -> 0));
        ports.put(endpointOf(host.id()), new Port(host, service));
        service.advertise(() -> endpointOf(host.id()));
        host.transport().listen(GROUP, (channel, envelope) -> deliver(Codec.LONG.decode(envelope.payload())));
    }

    private void deliver(long message) {
        Optional.ofNullable(inTransit.remove(message)).ifPresent(Runnable::run);
    }

    /** Empty if no process listens there. */
    Optional<Port> portAt(String endpoint) {
        return Optional.ofNullable(ports.get(endpoint)).filter(port -> !port.host.isDead());
    }

    /** Runs a task in another process, if the message arrives before that one ends. */
    void send(SimHost from, SimHost to, Runnable task) {
        if (from.id().equals(to.id())) {
            // Timers of the same moment fire in any order.
            Queue<Runnable> tasks = local.computeIfAbsent(to, _ -> new ArrayDeque<>());
            tasks.add(task);
            to.after(LOCAL_NANOS, () -> tasks.remove().run());
            return;
        }
        inTransit.put(++sent, () -> to.lanes().loop(task));
        from.transport()
                .send(
                        Channel.MESSAGES,
                        new Envelope(cluster, GROUP, 0, from.id(), to.id(), 0, Codec.LONG.encode(sent)));
    }
}
