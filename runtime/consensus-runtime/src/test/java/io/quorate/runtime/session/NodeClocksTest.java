package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ClusterId;
import io.quorate.api.EngineContext;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.host.GroupHost;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.support.Fields;
import io.quorate.support.ReservedGroups;
import io.quorate.support.session.ClockReadings;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** When {@link PeerClocks} takes a peer's clock from its node, and when it asks the peer itself. */
class NodeClocksTest {

    private static final NodeId SELF = NodeId.of(1);
    private static final NodeId PEER = NodeId.of(2);
    private static final ClusterId CLUSTER = new ClusterId("test");
    private static final Membership MEMBERS = Membership.initial(Member.voters("n1", "n2"));
    private static final long MILLIS = 1_800_000_000_000L;

    private long nanos;
    private int requests;
    private boolean hasKeys;
    private long peerRestartNanos;
    private OptionalLong nodeReading = OptionalLong.of(MILLIS + 7_000);

    private final Transport transport = stub(
            Transport.class,
            (proxy, method, arguments) ->
                    method.getName().equals("send") ? (Object) (++requests > 0) : (Object) (1 << 20));
    private final GroupHost host = stub(
            GroupHost.class,
            (proxy, method, arguments) -> peerRestartNanos > (Long) arguments[1] ? OptionalLong.empty() : nodeReading);
    private final ClockReadings readings = new ClockReadings(() -> MILLIS, () -> nanos);
    private final PeerClocks clocks = new PeerClocks(
            new EngineContext(CLUSTER, 0, 0, SELF, MEMBERS, transport, null, null, null, null, 1, Optional.of(host)),
            new ForwardLink(
                    new PeerCalls.Route(CLUSTER, SELF, transport, ReservedGroups.SUBMIT),
                    new ForwardLink.Sizes(1 << 20, 1 << 20)),
            readings,
            new Announcements(SELF, 0, () -> 0, () -> nanos),
            () -> 0,
            false,
            () -> false,
            () -> hasKeys);

    private static <T> T stub(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    /** The first exchange, with a peer whose state machine has this version. */
    private void meet(int version) {
        assertThat(requestsAfter(0))
                .as("the node's clock brings no announcement")
                .isOne();
        clocks.onReading(
                PEER,
                Fields.write(out -> {
                    out.writeLong(MILLIS);
                    out.writeShort(0);
                    new Announcements(PEER, version, () -> 0, () -> nanos).writeOwn(out);
                }),
                false);
    }

    private int requestsAfter(int seconds) {
        nanos += TimeUnit.SECONDS.toNanos(seconds);
        requests = 0;
        clocks.poll(MEMBERS, nanos);
        return requests;
    }

    @Test
    void theNodesReadingSavesTheRequest() {
        meet(0);
        assertThat(requestsAfter(5)).isZero();
        assertThat(readings.latestMillis()).isEqualTo(MILLIS + 7_000);
    }

    @Test
    void anAnnouncementIsRenewedEachMinute() {
        meet(0);
        assertThat(requestsAfter(55)).isZero();
        assertThat(requestsAfter(5)).isOne();
    }

    @Test
    void aPeerIsAskedIfTheNodeHasNoReading() {
        meet(0);
        nodeReading = OptionalLong.empty();
        assertThat(requestsAfter(5)).isOne();
    }

    @Test
    void aPeerIsAskedAfterItsRestart() {
        meet(0);
        peerRestartNanos = nanos + 1;
        assertThat(requestsAfter(5)).isOne();
    }

    @Test
    void aGroupWithKeysAsksItsPeers() {
        meet(0);
        hasKeys = true;
        assertThat(requestsAfter(5)).isOne();
    }

    @Test
    void aGroupWithVersionsAsksItsPeers() {
        meet(1);
        assertThat(requestsAfter(5)).isOne();
    }

    @Test
    void whoeverNeedsAnAnnouncementAsksThePeer() {
        meet(0);
        clocks.ask(MEMBERS, nanos + TimeUnit.SECONDS.toNanos(5));
        assertThat(requests).isEqualTo(2);
    }
}
