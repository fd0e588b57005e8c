package io.quorate.bench.link;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.PeerLink;
import io.quorate.api.TlsStatus;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportProvider;
import io.quorate.api.internal.TransferBudget;
import java.time.Duration;
import java.util.List;

/**
 * A real transport that reaches each peer at another address than the member's, since all replicas must have the same
 * members. It can also fall silent.
 */
public final class RoutedTransport implements Transport {

    private final List<String> routes;
    private final Transport real;
    private volatile boolean isSilent;

    /** @param routes the address at which this node reaches each node, from node 1 on */
    public RoutedTransport(TransportProvider provider, TransportContext context, List<String> routes) {
        this.routes = routes;
        this.real = provider.create(new TransportContext(
                context.handshake(),
                context.listenAddress(),
                routed(context.peers()),
                context.limits(),
                context.settings()));
    }

    private List<Member> routed(List<Member> members) {
        return members.stream()
                .map(member -> new Member(
                        member.id(), routes.get(member.id().value() - 1), member.clientAddress(), member.role()))
                .toList();
    }

    /** Loses all that is sent from now on, and closes no connection: so a machine fails. */
    public void silence() {
        isSilent = true;
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        return isSilent || real.send(channel, envelope);
    }

    @Override
    public void updatePeers(List<Member> members) {
        real.updatePeers(routed(members));
    }

    @Override
    public void listen(int group, EnvelopeListener listener) {
        real.listen(group, listener);
    }

    @Override
    public void unlisten(int group) {
        real.unlisten(group);
    }

    @Override
    public void start() {
        real.start();
    }

    @Override
    public String address() {
        return real.address();
    }

    @Override
    public int payloadBytesMax() {
        return real.payloadBytesMax();
    }

    @Override
    public TransferBudget transfers() {
        return real.transfers();
    }

    @Override
    public Duration reconnectMax() {
        return real.reconnectMax();
    }

    @Override
    public int carriedBytesMax() {
        return real.carriedBytesMax();
    }

    @Override
    public List<PeerLink> links() {
        return real.links();
    }

    @Override
    public TlsStatus tls() {
        return real.tls();
    }

    @Override
    public void close() {
        real.close();
    }
}
