package io.quorate.simulation.remote;

import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Codec;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.runtime.caller.CallerService;
import io.quorate.testkit.sim.SimHost;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Carries the messages between the clients and the ports of one world over its simulated network,
 * which delays, reorders and loses them. As over TCP, none arrives twice.
 */
final class Links {

    private static final int GROUP = 20;
    private static final long LOCAL_NANOS = 100_000;

    /** A process, and the service of its client port. */
    record Port(SimHost host, CallerService service) {}

    private final Map<String, Port> ports = new HashMap<>();
    private final Map<Long, Runnable> inTransit = new HashMap<>();
    private final ClusterId cluster;
    private long sent;

    Links(ClusterId cluster) {
        this.cluster = cluster;
    }

    static String endpointOf(NodeId node) {
        return "node-" + node.value() + ":1";
    }

    void open(SimHost host, CallerService service) {
        ports.put(endpointOf(host.id()), new Port(host, service));
        service.advertise(() -> endpointOf(host.id()));
        host.transport()
                .listen(
                        GROUP,
                        (channel, envelope) -> deliver(Codec.LONG.decode(envelope.payload())));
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
            to.after(LOCAL_NANOS, task);
            return;
        }
        inTransit.put(++sent, () -> to.lanes().loop(task));
        from.transport()
                .send(
                        Channel.MESSAGES,
                        new Envelope(
                                cluster, GROUP, 0, from.id(), to.id(), 0, Codec.LONG.encode(sent)));
    }
}
