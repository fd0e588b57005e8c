package io.quorate.server.peer;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.api.TransportLimits;
import java.util.List;

/** The transport of a node without peers: a standalone one, or one in a dry run. */
public final class NoTransport implements Transport {

    @Override
    public void listen(int group, EnvelopeListener listener) {
        // Nothing ever arrives.
    }

    @Override
    public void unlisten(int group) {
        // Nothing ever arrives.
    }

    @Override
    public void start() {
        // There is no address to listen at.
    }

    @Override
    public String address() {
        return "";
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        return false;
    }

    @Override
    public int payloadBytesMax() {
        return TransportLimits.DEFAULT.payloadBytesMax();
    }

    @Override
    public void updatePeers(List<Member> members) {
        // No node is ever reached.
    }

    @Override
    public List<PeerLink> links() {
        return List.of();
    }

    @Override
    public void close() {
        // There is nothing to release.
    }
}
