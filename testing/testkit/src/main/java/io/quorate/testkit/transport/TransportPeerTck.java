package io.quorate.testkit.transport;

import static io.quorate.testkit.transport.TransportRig.CLUSTER;
import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.THREE;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.await;
import static io.quorate.testkit.transport.TransportRig.handshake;
import static io.quorate.testkit.transport.TransportRig.link;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Envelope;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.testkit.transport.TransportRig.Arrivals;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests how a transport connects to, refuses and removes peers, and follows their address changes. */
abstract class TransportPeerTck extends TransportDeliveryTck {

    @Test
    void whatCannotGoAnywhereIsDroppedAtOnce() {
        Transport one = create(handshake(ONE));
        one.updatePeers(List.of(Member.voter(TWO, listenAddress(2))));
        assertThat(one.send(Channel.MESSAGES, envelope(ONE, TWO, "too early"))).isFalse();
        one.listen(0, new Arrivals());
        one.start();
        assertThat(one.send(Channel.MESSAGES, envelope(ONE, THREE, "stranger"))).isFalse();
        assertThatThrownBy(() -> one.send(Channel.MESSAGES, envelope(THREE, TWO, "forged")))
                .isInstanceOf(IllegalArgumentException.class);
        one.close();
        assertThat(one.send(Channel.MESSAGES, envelope(ONE, TWO, "too late"))).isFalse();
    }

    @Test
    void aNodeOfAnotherClusterEngineOrVersionIsRefusedAndBothValuesAreNamed() {
        Handshake mine = handshake(ONE);
        assertRefused(
                new Handshake(new ClusterId("other"), TWO, mine.incarnation(), "kit", 1, mine.payloadBytesMax()),
                CLUSTER.name(),
                "other");
        assertRefused(
                new Handshake(CLUSTER, TWO, mine.incarnation(), "nosuch", 1, mine.payloadBytesMax()), "kit", "nosuch");
        assertRefused(new Handshake(CLUSTER, TWO, mine.incarnation(), "kit", 77, mine.payloadBytesMax()), "1", "77");
        assertRefused(new Handshake(CLUSTER, THREE, mine.incarnation(), "kit", 1, mine.payloadBytesMax()), "2", "3");
    }

    /**
     * Whether the link reports a problem. If {@code runsOptionalChecks()} is true, the problem's text must also name
     * both values.
     */
    private boolean isRefused(PeerLink link, String expected, String found) {
        return link.problem()
                .filter(text -> !runsOptionalChecks()
                        || (text.contains("'" + expected + "'") && text.contains("'" + found + "'")))
                .isPresent();
    }

    private void assertRefused(Handshake stranger, String expected, String found) {
        Arrivals atStranger = new Arrivals();
        Transport one = started(ONE, new Arrivals());
        Transport two = create(stranger);
        two.listen(0, atStranger);
        two.start();
        one.updatePeers(List.of(Member.voter(TWO, two.address())));
        two.updatePeers(List.of(Member.voter(ONE, one.address())));
        await("the refusal to be reported", () -> {
            one.send(Channel.MESSAGES, envelope(ONE, TWO, "hello"));
            return isRefused(link(one, TWO), expected, found);
        });
        assertThat(link(one, TWO).connected()).isFalse();
        assertThat(atStranger.all).isEmpty();
        one.close();
        two.close();
    }

    @Test
    void aPeerThatMovesIsFoundAtItsNewAddress() {
        Arrivals first = new Arrivals();
        Arrivals second = new Arrivals();
        Transport one = started(ONE, new Arrivals());
        Transport two = started(TWO, first);
        introduce(one, two);
        sendUntilItArrives(one, Channel.MESSAGES, envelope(ONE, TWO, "a"), first);
        two.close();
        Transport moved = create(handshake(TWO), listenAddress(20));
        moved.listen(0, second);
        moved.start();
        introduce(one, moved);
        sendUntilItArrives(one, Channel.MESSAGES, envelope(ONE, TWO, "b"), second);
        assertThat(link(one, TWO).address()).isEqualTo(moved.address());
    }

    @Test
    void aPeerThatComesBackIsFoundAgain() {
        Arrivals first = new Arrivals();
        Arrivals second = new Arrivals();
        Transport one = started(ONE, new Arrivals());
        Transport two = started(TWO, first);
        introduce(one, two);
        sendUntilItArrives(one, Channel.MESSAGES, envelope(ONE, TWO, "a"), first);
        String address = two.address();
        two.close();
        Transport back = create(handshake(TWO), address);
        back.listen(0, second);
        back.start();
        sendUntilItArrives(one, Channel.MESSAGES, envelope(ONE, TWO, "b"), second);
    }

    @Test
    void peersThatAreLeftOutAreForgotten() {
        Transport one = started(ONE, new Arrivals());
        Transport two = started(TWO, new Arrivals());
        introduce(one, two);
        one.updatePeers(List.of(Member.voter(ONE, one.address())));
        assertThat(one.links()).isEmpty();
        assertThat(one.send(Channel.MESSAGES, envelope(ONE, TWO, "x"))).isFalse();
    }

    @Test
    void aPeerThatIsLeftOutWhileItsQueueIsFullIsForgottenAndCanComeBack() {
        CountDownLatch mayRead = new CountDownLatch(1);
        Transport one = started(ONE, new Arrivals());
        Transport two = create(handshake(TWO));
        two.listen(0, (channel, envelope) -> awaitQuietly(mayRead));
        two.start();
        introduce(one, two);
        Envelope large = envelope(ONE, TWO, noise(50_000));
        try {
            await("a full queue", () -> {
                boolean taken = one.send(Channel.BULK, large);
                return !taken && link(one, TWO).sent() > 0;
            });
            one.updatePeers(List.of());
            assertThat(one.links()).isEmpty();
            assertThat(one.send(Channel.BULK, large)).isFalse();
        } finally {
            mayRead.countDown();
        }
        Arrivals again = new Arrivals();
        two.unlisten(0);
        two.listen(0, again);
        introduce(one, two);
        sendUntilItArrives(one, Channel.BULK, envelope(ONE, TWO, "again"), again);
    }

    @Test
    void aNodeAtTheAddressOfAnotherIsRefusedUntilTheAddressesAreRight() {
        Arrivals atTwo = new Arrivals();
        Arrivals atThree = new Arrivals();
        Transport one = started(ONE, new Arrivals());
        Transport two = started(TWO, atTwo);
        Transport three = started(THREE, atThree);
        one.updatePeers(List.of(Member.voter(TWO, three.address()), Member.voter(THREE, two.address())));
        await("both to be refused", () -> {
            one.send(Channel.MESSAGES, envelope(ONE, TWO, "astray"));
            one.send(Channel.MESSAGES, envelope(ONE, THREE, "astray"));
            return isRefused(link(one, TWO), "2", "3") && isRefused(link(one, THREE), "3", "2");
        });
        introduce(one, two, three);
        sendUntilItArrives(one, Channel.MESSAGES, envelope(ONE, TWO, "two"), atTwo);
        sendUntilItArrives(one, Channel.MESSAGES, envelope(ONE, THREE, "three"), atThree);
        assertThat(atTwo.contains("astray") || atThree.contains("astray")).isFalse();
    }

    @Test
    void anAddressThatIsTakenIsNamed() {
        Transport one = started(ONE, new Arrivals());
        Transport two = create(handshake(TWO), one.address());
        assertThatThrownBy(two::start).isInstanceOfSatisfying(ConsensusException.class, e -> {
            assertThat(e.error()).isInstanceOf(ConsensusError.Invalid.class);
            if (runsOptionalChecks()) {
                assertThat(e.error().message()).contains(one.address());
            }
        });
    }
}
