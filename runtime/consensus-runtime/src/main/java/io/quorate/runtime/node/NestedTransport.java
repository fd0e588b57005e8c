package io.quorate.runtime.node;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.HistoryStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.TlsStatus;
import io.quorate.api.internal.TransferBudget;
import io.quorate.runtime.peer.GatedTransport;
import io.quorate.support.ReservedGroups;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The transport of a {@link NestedNode}: a view of the transport of the replica beside it. That replica's gate keeps
 * other histories out, and its members are the peers. The view has group numbers of its own, and each payload begins
 * with the token of the nested node's boot, which the handshake of the shared connections cannot present.
 */
final class NestedTransport implements GatedTransport {

    private static final int TOKEN_BYTES = 2 * Long.BYTES;

    private final GatedTransport outer;
    private final Bytes token;
    private final Set<Integer> listening = ConcurrentHashMap.newKeySet();
    private volatile boolean isRunning;

    NestedTransport(GatedTransport outer, UUID boot) {
        this.outer = outer;
        this.token = Bytes.wrap(ByteBuffer.allocate(TOKEN_BYTES)
                .putLong(boot.getMostSignificantBits())
                .putLong(boot.getLeastSignificantBits())
                .array());
    }

    @Override
    public void listen(int group, EnvelopeListener listener) {
        outer.listen(ReservedGroups.NESTED + group, new Unwrapping(group, listener));
        listening.add(group);
    }

    private final class Unwrapping implements EnvelopeListener {
        private final int group;
        private final EnvelopeListener listener;

        Unwrapping(int group, EnvelopeListener listener) {
            this.group = group;
            this.listener = listener;
        }

        @Override
        public void onEnvelope(Channel channel, Envelope envelope) {
            Bytes payload = envelope.payload();
            if (isRunning && payload.size() >= TOKEN_BYTES) {
                listener.onEnvelope(
                        channel,
                        copy(envelope, group, payload.slice(TOKEN_BYTES, payload.size())),
                        new UUID(payload.getLong(0), payload.getLong(Long.BYTES)));
            }
        }

        @Override
        public void onPeerDown(NodeId peer) {
            listener.onPeerDown(peer);
        }

        @Override
        public boolean isPrompt() {
            return listener.isPrompt();
        }
    }

    @Override
    public void unlisten(int group) {
        if (listening.remove(group)) {
            outer.unlisten(ReservedGroups.NESTED + group);
        }
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        return isRunning
                && outer.send(
                        channel,
                        copy(envelope, ReservedGroups.NESTED + envelope.group(), token.concat(envelope.payload())));
    }

    private static Envelope copy(Envelope envelope, int group, Bytes payload) {
        return new Envelope(
                envelope.cluster(),
                group,
                envelope.generation(),
                envelope.from(),
                envelope.to(),
                envelope.kind(),
                payload);
    }

    @Override
    public void start() {
        isRunning = true;
    }

    @Override
    public String address() {
        return outer.address();
    }

    @Override
    public int payloadBytesMax() {
        return outer.payloadBytesMax() - TOKEN_BYTES;
    }

    @Override
    public TransferBudget transfers() {
        return outer.transfers();
    }

    @Override
    public int carriedBytesMax() {
        return outer.carriedBytesMax() - TOKEN_BYTES;
    }

    @Override
    public void updatePeers(List<Member> members) {}

    @Override
    public List<PeerLink> links() {
        return outer.links();
    }

    @Override
    public TlsStatus tls() {
        return outer.tls();
    }

    @Override
    public Membership initialMembers() {
        return outer.initialMembers();
    }

    @Override
    public void guard(Supplier<Membership> members, Consumer<ConsensusError> failed) {}

    @Override
    public void found() {}

    @Override
    public HistoryStatus status() {
        return outer.status();
    }

    @Override
    public void close() {
        isRunning = false;
        List.copyOf(listening).forEach(this::unlisten);
    }
}
