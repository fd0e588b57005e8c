package io.quorate.runtime.dual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusException;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.TlsStatus;
import io.quorate.api.Transport;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportProvider;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Phaser;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DualTransportTest {

    private static final ClusterId CLUSTER = new ClusterId("test");
    private static final NodeId SELF = NodeId.of(1);
    private static final NodeId PEER = NodeId.of(2);
    private static final Envelope OUT = new Envelope(CLUSTER, 0, 0, SELF, PEER, 0, Bytes.EMPTY);
    private static final Envelope IN = new Envelope(CLUSTER, 0, 0, PEER, SELF, 0, Bytes.EMPTY);

    private final FakePort main = new FakePort();
    private final FakePort second = new FakePort();
    private final DualTransport dual = new DualTransport(
            main,
            second,
            new Handshake(CLUSTER, SELF, new UUID(0, 1), "raft", 1, 100),
            new TransportChange(1, "new", Map.of()));

    private final List<String> calls = new ArrayList<>();
    private Runnable withinCall = () -> {};

    @BeforeEach
    void listen() {
        dual.updatePeers(List.of(Member.voter(PEER, "peer:7002")));
        dual.listen(0, new EnvelopeListener() {
            @Override
            public void onEnvelope(Channel channel, Envelope envelope) {
                onEnvelope(channel, envelope, null);
            }

            @Override
            public void onEnvelope(Channel channel, Envelope envelope, @Nullable UUID presented) {
                calls.add(channel + (presented == null ? "" : " " + presented));
                Runnable once = withinCall;
                withinCall = () -> {};
                once.run();
            }

            @Override
            public void onPeerDown(NodeId peer) {
                calls.add("down");
            }
        });
    }

    /** A default method that is not passed on would silently switch a feature off. */
    @Test
    void everyMethodOfTheContractsIsOverridden() throws NoSuchMethodException {
        assertOverridesAll(DualTransport.class, Transport.class);
        assertOverridesAll(DualTransportProvider.class, TransportProvider.class);
        assertOverridesAll(main.listener(0).getClass(), EnvelopeListener.class);
    }

    private static void assertOverridesAll(Class<?> type, Class<?> contract) throws NoSuchMethodException {
        for (Method method : contract.getMethods()) {
            if (!Modifier.isStatic(method.getModifiers())) {
                assertThat(type.getMethod(method.getName(), method.getParameterTypes())
                                .getDeclaringClass())
                        .as("who implements %s", method)
                        .isEqualTo(type);
            }
        }
    }

    @Test
    void aRouteChangesOnlyWhenItsLinkFails() {
        second.connect(PEER);
        second.roundTripNanos = 7;
        assertThat(dual.send(Channel.MESSAGES, OUT)).isTrue();

        main.connect(PEER);
        assertThat(link())
                .extracting(PeerLink::connects, PeerLink::roundTripNanos)
                .containsExactly(1L, 7L);
        assertThat(dual.send(Channel.MESSAGES, OUT)).isTrue();
        second.isFull = true;
        assertThat(dual.send(Channel.MESSAGES, OUT)).isFalse();
        assertThat(main.sent).isEmpty();

        second.disconnect(PEER);
        assertThat(dual.send(Channel.MESSAGES, OUT)).isTrue();
        assertThat(main.sent).hasSize(1);
        assertThat(link())
                .extracting(PeerLink::connected, PeerLink::connects, PeerLink::sent, PeerLink::problem)
                .containsExactly(true, 2L, 3L, Optional.empty());
    }

    @Test
    void theIdleLinkDoesNotMakeAPeerDownAndEachOutageIsReportedOnce() {
        main.connect(PEER);
        second.connect(PEER);
        lose(second);
        assertThat(calls).isEmpty();
        lose(main);
        second.listener(0).onPeerDown(PEER);
        assertThat(calls).containsExactly("down");
        assertThat(link().problem()).contains("peer:7002 refuses; at its second port: peer:7102 refuses");

        second.connect(PEER);
        assertThat(link().connected()).isTrue();
        lose(second);
        assertThat(calls).containsExactly("down", "down");
    }

    @Test
    void theLastWordOnADeadPeerComesAfterItsLastEnvelope() {
        lose(main);
        second.listener(0).onEnvelope(Channel.MESSAGES, IN);
        lose(second);
        assertThat(calls).containsExactly("down", "MESSAGES", "down");
    }

    @Test
    void theLinkThatCarriedAPeerDoesNotWaitForTheIdleOne() {
        main.connect(PEER);
        second.connect(PEER);
        assertThat(link().connected()).isTrue();
        second.listener(0).onEnvelope(Channel.MESSAGES, IN);
        lose(second);
        assertThat(calls).containsExactly("MESSAGES", "down");
        lose(main);
        assertThat(calls).containsExactly("MESSAGES", "down");
    }

    @Test
    void aLookThatWasOvertakenHidesNoLoss() {
        Routes routes = new Routes(main, second);
        second.connect(PEER);
        second.afterLook = () -> {
            second.disconnect(PEER);
            routes.follow();
        };
        routes.follow();
        assertThat(routes.find(PEER).orElseThrow().isConnected()).isFalse();
    }

    private void lose(FakePort port) {
        port.disconnect(PEER);
        port.listener(0).onPeerDown(PEER);
    }

    @Test
    void deliveriesOfOneSenderAndChannelNeverOverlap() {
        UUID presented = new UUID(0, 2);
        assertThat(link().dropped()).isZero();
        withinCall = () -> {
            second.listener(0).onEnvelope(Channel.MESSAGES, IN);
            second.listener(0).onEnvelope(Channel.BULK, IN, presented);
        };
        main.listener(0).onEnvelope(Channel.MESSAGES, IN);
        second.listener(0).onEnvelope(Channel.MESSAGES, IN);

        assertThat(calls).containsExactly("MESSAGES", "BULK " + presented, "MESSAGES");
        assertThat(link().dropped()).isEqualTo(1);
    }

    @Test
    void listenersStayPromptOrNot() {
        dual.listen(1, EnvelopeListener.prompt((channel, envelope) -> {}));
        assertThat(second.listener(0).isPrompt()).isFalse();
        assertThat(second.listener(1).isPrompt()).isTrue();
    }

    @Test
    void theLowerLimitAndTheProblemOfEitherPortCount() {
        main.connect(PEER);
        second.carriedBytesMax = 200;
        second.tls = new TlsStatus(List.of(), Optional.of("the key is missing"));
        Envelope large = new Envelope(CLUSTER, 0, 0, SELF, PEER, 0, Bytes.wrap(new byte[201]));

        assertThatThrownBy(() -> dual.send(Channel.BULK, large)).isInstanceOf(ConsensusException.class);
        assertThat(dual.tls().problem()).contains("the key is missing");
    }

    @Test
    void tlsIsOnOnlyIfBothPortsHaveIt() {
        TlsStatus on = new TlsStatus(List.of(), Optional.empty(), true);
        second.tls = on;
        assertThat(dual.tls().isOn()).isFalse();
        main.tls = on;
        assertThat(dual.tls().isOn()).isTrue();
        second.tls = TlsStatus.NONE;
        assertThat(dual.tls().isOn()).isFalse();
    }

    @Test
    void addedMembersGetSecondAddresses() {
        dual.updatePeers(Member.voters("a:7001", "[::1]:7001", "/run/node3", "d:65500"));

        assertThat(second.peers).extracting(Member::address).containsExactly("a:7101", "[::1]:7101", "/run/node3-100");
        assertThat(dual.links())
                .extracting(PeerLink::address)
                .containsExactly("a:7001", "[::1]:7001", "/run/node3", "d:65500");
    }

    @Test
    void bothCloseAtTheSameTime() {
        Phaser both = new Phaser(2);
        main.onClose = both::arriveAndAwaitAdvance;
        second.onClose = both::arriveAndAwaitAdvance;
        dual.close();
        dual.close();
        assertThat(both.getPhase()).isEqualTo(1);
    }

    private PeerLink link() {
        return dual.links().get(0);
    }
}
