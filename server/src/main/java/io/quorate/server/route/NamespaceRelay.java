package io.quorate.server.route;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.quorate.admin.v1.Namespace;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.namespace.Tunnel;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.tunnel.Tunnels;
import io.quorate.server.tunnel.v1.Destination;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Opens tunnels to the replicas of namespaces, and gives those of other nodes to this node's replicas. */
@Singleton
@Replicated
final class NamespaceRelay implements NodeService {
    private final NodeId self;
    private final ServedReplicas replicas;
    private final RelayTargets targets;
    private final Scheduler scheduler;
    private final Tunnels tunnels;

    NamespaceRelay(
            NodeConfig config,
            Transport transport,
            PeerDirectory peers,
            ServedReplicas replicas,
            RelayTargets targets,
            Scheduler scheduler) {
        this.self = config.self();
        this.replicas = replicas;
        this.targets = targets;
        this.scheduler = scheduler;
        PeerNetwork network = new PeerNetwork(config, transport, peers, scheduler);
        this.tunnels = new Tunnels(network, this::accept, scheduler);
        network.deliverTo(tunnels);
    }

    Tunnel open(Namespace namespace, String protocol, KvCaller caller, BooleanSupplier isAbandoned) {
        Destination destination = Destination.newBuilder()
                .setNamespaceId(namespace.getId())
                .setProtocol(protocol)
                .setCaller(CallerCodec.encode(caller))
                .build();
        return tunnels.open(new Tunnels.Route(
                namespace.getId(), destination.toByteString(), () -> targets.of(namespace, protocol), isAbandoned));
    }

    /** The service that relays a native call. */
    KvService calls(Namespace namespace, String protocol, KvCaller caller, BooleanSupplier hasGivenUp) {
        long startNanos = scheduler.nanoTime();
        long patienceNanos =
                caller.patience().map(TimeUnit.NANOSECONDS::convert).orElse(Long.MAX_VALUE);
        BooleanSupplier isAbandoned =
                () -> hasGivenUp.getAsBoolean() || scheduler.nanoTime() - startNanos > patienceNanos;
        return new RelayedCalls(
                method -> open(namespace, protocol, caller, method.isStream() ? hasGivenUp : isAbandoned));
    }

    private Optional<String> accept(ByteString encoded, Tunnel tunnel) {
        Destination destination;
        try {
            destination = Destination.parseFrom(encoded);
        } catch (InvalidProtocolBufferException e) {
            return Optional.of("node " + self + " cannot read the request: " + e.getMessage());
        }
        KvCaller caller = CallerCodec.decode(destination.getCaller());
        boolean isTaken = replicas.get(destination.getNamespaceId(), destination.getProtocol())
                .filter(replica -> replica.accept(tunnel, caller))
                .isPresent();
        return isTaken
                ? Optional.empty()
                : Optional.of("node " + self + " has no replica that serves " + destination.getProtocol());
    }

    @Override
    public void stop() {
        tunnels.close();
    }
}
