package io.quorate.server.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three nodes that tell each other what their clocks show; that of node 3 is behind. */
class ClocksTest {

    private static final ClusterId CLUSTER = new ClusterId("clocks");
    private static final int GROUP = 2;
    private static final long HOUR = 3_600_000;

    private final Map<NodeId, EnvelopeListener> listeners = new ConcurrentHashMap<>();

    @Test
    @Timeout(60)
    void wrongClockIsReportedByItsOwnNodeAlone() throws InterruptedException {
        List<Member> members = new ArrayList<>();
        List<Clocks> clocks = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            long shown = id == 3 ? 1_000 : 1_000 + HOUR;
            members.add(Member.voter(NodeId.of(id), "node" + id));
            clocks.add(new Clocks(CLUSTER, NodeId.of(id), () -> 0, () -> shown, () -> 0));
        }
        for (int i = 0; i < 3; i++) {
            clocks.get(i).start(new Wire(members.get(i).id()), GROUP, () -> members);
        }
        while (clocks.stream().anyMatch(each -> each.aheadMillis().isEmpty())) {
            TimeUnit.MILLISECONDS.sleep(2);
        }
        clocks.forEach(Clocks::close);
        listeners
                .get(NodeId.of(1))
                .onEnvelope(
                        Channel.MESSAGES,
                        new Envelope(
                                CLUSTER, GROUP, 0, NodeId.of(2), NodeId.of(1), 1, Bytes.utf8("?")));
        clocks.forEach(Clocks::compare);
        assertThat(clocks)
                .extracting(Clocks::aheadMillis)
                .containsExactly(OptionalLong.of(0), OptionalLong.of(0), OptionalLong.of(-HOUR));
        assertThat(clocks)
                .extracting(each -> each.addTo(StatusReply.newBuilder()).getClockBehindMillis())
                .containsExactly(0L, 0L, HOUR);
        assertThat(clocks.get(0).complaint()).isEmpty();
        assertThat(clocks.get(2).complaint().orElseThrow())
                .startsWith("the clock of node 3 is 3600 s behind those of most nodes");
        assertThat(clocks).allMatch(each -> each.proposedMillis() == 1_000 + HOUR);
    }

    /** Hands each envelope to the listener of its receiver at once. */
    private final class Wire implements Transport {
        private final NodeId self;

        Wire(NodeId self) {
            this.self = self;
        }

        @Override
        public void listen(int group, EnvelopeListener listener) {
            listeners.put(self, listener);
        }

        @Override
        public boolean send(Channel channel, Envelope envelope) {
            EnvelopeListener to = listeners.get(envelope.to());
            if (to != null) {
                to.onEnvelope(channel, envelope);
            }
            return to != null;
        }

        @Override
        public void unlisten(int group) {
            listeners.remove(self);
        }

        @Override
        public void start() {}

        @Override
        public String address() {
            return "";
        }

        @Override
        public int payloadBytesMax() {
            return 1 << 20;
        }

        @Override
        public void updatePeers(List<Member> members) {}

        @Override
        public List<PeerLink> links() {
            return List.of();
        }

        @Override
        public void close() {}
    }
}
