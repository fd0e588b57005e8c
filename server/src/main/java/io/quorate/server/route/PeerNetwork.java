package io.quorate.server.route;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.thread.Scheduler;
import io.quorate.server.tunnel.Tunnels;
import io.quorate.support.ReservedGroups;
import java.util.Optional;
import java.util.function.Consumer;

/** The peer transport, as the tunnels use it. The node is a peer of itself too. */
final class PeerNetwork implements Tunnels.Network {
    private static final int FROM_OPENER = 0;
    private static final int FROM_ACCEPTOR = 1;

    private final NodeConfig config;
    private final Transport transport;
    private final PeerDirectory peers;
    private final Scheduler scheduler;
    private volatile Consumer<Envelope> receiver = envelope -> {};

    PeerNetwork(NodeConfig config, Transport transport, PeerDirectory peers, Scheduler scheduler) {
        this.config = config;
        this.transport = transport;
        this.peers = peers;
        this.scheduler = scheduler;
    }

    void deliverTo(Tunnels tunnels) {
        receiver = envelope -> tunnels.receive(envelope.from(), envelope.kind() == FROM_OPENER, envelope.payload());
        transport.listen(
                ReservedGroups.RELAY, EnvelopeListener.prompt((channel, envelope) -> receiver.accept(envelope)));
    }

    @Override
    public long boot() {
        return peers.ownBoot();
    }

    @Override
    public Optional<Long> bootOf(NodeId node) {
        return node.equals(config.self()) ? Optional.of(boot()) : linkTo(node).flatMap(peers::bootOver);
    }

    @Override
    public boolean isConnected(NodeId node) {
        return node.equals(config.self()) || linkTo(node).isPresent();
    }

    private Optional<PeerLink> linkTo(NodeId node) {
        return transport.links().stream()
                .filter(link -> link.peer().equals(node) && link.connected())
                .findFirst();
    }

    @Override
    public void send(NodeId to, boolean isFromOpener, Bytes payload) {
        Envelope envelope = new Envelope(
                config.cluster(),
                ReservedGroups.RELAY,
                0,
                config.self(),
                to,
                isFromOpener ? FROM_OPENER : FROM_ACCEPTOR,
                payload);
        if (to.equals(config.self())) {
            scheduler.after(0, () -> receiver.accept(envelope));
        } else {
            transport.send(Channel.BULK, envelope);
        }
    }
}
