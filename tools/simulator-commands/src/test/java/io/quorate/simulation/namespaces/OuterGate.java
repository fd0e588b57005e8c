package io.quorate.simulation.namespaces;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.HistoryStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.runtime.peer.GatedTransport;
import io.quorate.support.ReservedGroups;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The transport of the first group, as a nested node gets it. The world has only one history. */
record OuterGate(Transport shared, Runnable beforeAnswer, Runnable onBundle) implements GatedTransport {

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        // The kinds of a heartbeat and of a clock reading.
        boolean isPeriodic = envelope.kind() == 0 || envelope.kind() == 10;
        if (envelope.group() == ReservedGroups.NESTED + ReservedGroups.HOSTED_NODES && !isPeriodic) {
            beforeAnswer.run();
        }
        if (envelope.group() == ReservedGroups.NESTED + ReservedGroups.HOSTED_BUNDLES) {
            onBundle.run();
        }
        return shared.send(channel, envelope);
    }

    @Override
    public void listen(int group, EnvelopeListener listener) {
        shared.listen(group, listener);
    }

    @Override
    public void unlisten(int group) {
        shared.unlisten(group);
    }

    @Override
    public String address() {
        return shared.address();
    }

    @Override
    public int payloadBytesMax() {
        return shared.payloadBytesMax();
    }

    @Override
    public List<PeerLink> links() {
        return shared.links();
    }

    @Override
    public Membership initialMembers() {
        throw notOwned();
    }

    @Override
    public HistoryStatus status() {
        throw notOwned();
    }

    @Override
    public void updatePeers(List<Member> members) {
        throw notOwned();
    }

    @Override
    public void guard(Supplier<Membership> members, Consumer<ConsensusError> failed) {
        throw notOwned();
    }

    @Override
    public void found() {
        throw notOwned();
    }

    @Override
    public void start() {
        throw notOwned();
    }

    @Override
    public void close() {
        throw notOwned();
    }

    private static UnsupportedOperationException notOwned() {
        return new UnsupportedOperationException("the transport belongs to the first group");
    }
}
