package io.quorate.testkit.people;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.host.EngineHold;
import io.quorate.support.ReservedGroups;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A gate as its engine sees it, which reports what it delivers.
 *
 * @param onDelivery receives the boot token of each envelope's sender
 */
record Tap(HistoryGate gate, Consumer<UUID> onDelivery) implements Transport, EngineHold {

    /** Small, so that a snapshot has several chunks. */
    private static final int PAYLOAD_BYTES_MAX = 8 << 10;

    @Override
    public void listen(int group, EnvelopeListener listener) {
        if (group == ReservedGroups.REJOIN) {
            gate.listen(group, listener);
            return;
        }
        gate.listen(group, new EnvelopeListener() {
            @Override
            public void onEnvelope(Channel channel, Envelope envelope) {
                throw new IllegalStateException("the gate has dropped the sender's token");
            }

            @Override
            public void onEnvelope(Channel channel, Envelope envelope, @Nullable UUID presented) {
                onDelivery.accept(Objects.requireNonNull(presented));
                listener.onEnvelope(channel, envelope, presented);
            }
        });
    }

    @Override
    public void unlisten(int group) {
        gate.unlisten(group);
    }

    @Override
    public void start() {
        gate.start();
    }

    @Override
    public String address() {
        return gate.address();
    }

    @Override
    public boolean send(Channel channel, Envelope envelope) {
        return gate.send(channel, envelope);
    }

    @Override
    public boolean holdsEngine() {
        return gate.holdsEngine();
    }

    @Override
    public int payloadBytesMax() {
        return PAYLOAD_BYTES_MAX;
    }

    @Override
    public void updatePeers(List<Member> members) {
        gate.updatePeers(members);
    }

    @Override
    public List<PeerLink> links() {
        return gate.links();
    }

    @Override
    public void close() {
        gate.close();
    }
}
