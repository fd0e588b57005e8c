package io.quorate.testkit.transport;

import static io.quorate.testkit.transport.TransportRig.CLUSTER;
import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.PATIENT;
import static io.quorate.testkit.transport.TransportRig.THREE;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.await;
import static io.quorate.testkit.transport.TransportRig.awaitConnected;
import static io.quorate.testkit.transport.TransportRig.envelope;
import static io.quorate.testkit.transport.TransportRig.handshake;
import static io.quorate.testkit.transport.TransportRig.link;
import static io.quorate.testkit.transport.TransportRig.point;
import static io.quorate.testkit.transport.TransportRig.problem;
import static io.quorate.testkit.transport.TransportRig.sendUntilItArrives;
import static io.quorate.testkit.transport.TransportRig.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Handshake;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.api.TransportProvider;
import io.quorate.testkit.net.BlackHole;
import io.quorate.testkit.net.CertificateAuthority;
import io.quorate.testkit.net.FakeNameService;
import io.quorate.testkit.net.TcpProxy;
import io.quorate.testkit.transport.TransportRig.Arrivals;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The conformance kit for transports between real hosts: name servers fail, addresses change or drop packets, and links
 * lose large packets. Extend this class, name the provider, and run it as a test.
 *
 * <p>The transport has the settings that all transports between processes have, and looks up its peers in
 * {@link io.quorate.api.TransportContext#names}. The kit needs no privileges and no name server, but the loopback
 * addresses 127.0.0.1 to 127.0.0.3.
 */
@Timeout(120)
public abstract class HostsTck {

    private static final String NAME = "two.test";

    /** The address from which this machine calls the others. */
    private static final String HERE = "127.0.0.1";

    private static final String THERE = "127.0.0.2";
    private static final String ELSEWHERE = "127.0.0.3";

    /** The attempts of both channels in ten minutes, with the default back-off. */
    private static final int ATTEMPTS_IN_TEN_MINUTES = 800;

    private final FakeNameService names = new FakeNameService();

    // A provider needs no state of the test.
    @SuppressWarnings("this-escape")
    private final TransportRig rig = new TransportRig(provider(), names);

    private final Arrivals atTwo = new Arrivals();
    private final List<Runnable> faults = new ArrayList<>();

    /** The port of node 2, at all of its addresses; 0 until it has started. */
    private int port;

    /** The transport under test. */
    protected abstract TransportProvider provider();

    /** Whether the transport has TLS, and its checks run. The default is false. */
    protected boolean hasTls() {
        return false;
    }

    /**
     * Whether to run the optional checks too: finding a peer at the address from which it calls, the wording of link
     * problems, and the size of the heap, which other tests that run at the same time would disturb. The default is
     * false.
     */
    protected boolean runsOptionalChecks() {
        return false;
    }

    @AfterEach
    void close() {
        rig.close();
        names.close();
        faults.forEach(Runnable::run);
    }

    /**
     * Starts a new process of a node at node 2's port. A test that uses {@link #HERE} starts there first, since a port
     * that is free elsewhere may belong to another program there.
     */
    private Transport start(NodeId node, String ip, Arrivals arrivals, Map<String, String> settings) {
        Handshake usual = handshake(node);
        Handshake fresh = new Handshake(
                CLUSTER, node, UUID.randomUUID(), usual.engine(), usual.protocolVersion(), usual.payloadBytesMax());
        Transport started = rig.create(fresh, ip + ":" + port, settings);
        started.listen(0, arrivals);
        started.start();
        port = HostPort.parse(started.address()).port();
        return started;
    }

    private Transport startTwo(String ip) {
        return start(TWO, ip, atTwo, PATIENT);
    }

    /** Starts node 1, which knows node 2 by its name. */
    private Transport startOne(String... settings) {
        Transport one = rig.start(ONE, new Arrivals(), with(PATIENT, settings));
        point(one, TWO, NAME + ":" + port);
        return one;
    }

    private static void call(Transport from, Transport one) {
        point(from, ONE, one.address().replace("localhost", HERE));
    }

    private void dropPacketsTo(String ip) {
        faults.add(BlackHole.at(ip + ":" + port)::close);
    }

    private TcpProxy proxyAt(String ip, Transport target) {
        TcpProxy proxy = TcpProxy.between(ip + ":" + port, target.address());
        faults.add(proxy::close);
        return proxy;
    }

    private void awaitMoreAttempts() {
        long before = names.lookups();
        await("ten more attempts", () -> names.lookups() > before + 10);
    }

    private void assumeOptionalChecks() {
        assumeTrue(runsOptionalChecks(), "an optional check");
    }

    @Test
    void anAnswerThatComesAfterTheConnectTimeoutIsUsed() {
        startTwo(HERE);
        names.publish(NAME, HERE);
        names.silence();
        Transport one = startOne("connect_timeout", "1s");
        await("an attempt to fail", () -> !problem(one, TWO).isEmpty());
        if (runsOptionalChecks()) {
            assertThat(problem(one, TWO)).contains("name server", NAME);
        }
        names.delay(Duration.ofMillis(2_500));
        sendUntilItArrives(one, TWO, "late", atTwo);
        assertThat(names.waitingMax()).as("lookups of one name at a time").isEqualTo(1);
    }

    @Test
    void theLastGoodAddressServesWhileLookupsFailOrHang() {
        Transport two = startTwo(HERE);
        names.publish(NAME, HERE);
        Transport one = startOne();
        sendUntilItArrives(one, TWO, "before", atTwo);

        names.publish(NAME);
        two.close();
        awaitMoreAttempts();
        two = startTwo(HERE);
        sendUntilItArrives(one, TWO, "while lookups fail", atTwo);

        names.silence();
        two.close();
        startTwo(HERE);
        sendUntilItArrives(one, TWO, "while lookups hang", atTwo);
    }

    @Test
    void aLateAnswerReplacesTheLastGoodAddress() {
        Transport before = startTwo(THERE);
        names.publish(NAME, THERE);
        Transport one = startOne();
        sendUntilItArrives(one, TWO, "before", atTwo);
        names.delay(Duration.ofSeconds(1));
        names.publish(NAME, ELSEWHERE);
        before.close();
        startTwo(ELSEWHERE);
        sendUntilItArrives(one, TWO, "after", atTwo);
    }

    @Test
    void aSilentNameServerHoldsUpNoOtherPeerAndCostsNothingInTenMinutesOfAttempts() {
        TcpProxy proxy = proxyAt(THERE, startTwo(HERE));
        Arrivals atThree = new Arrivals();
        Transport three = start(THREE, ELSEWHERE, atThree, PATIENT);
        names.publish(NAME, THERE);
        Transport one = startOne("reconnect_min", "1ms", "reconnect_max", "10ms", "keepalive_timeout", "2s");
        awaitConnected(one, TWO);
        names.silence();
        proxy.refuse();
        proxy.reset();
        awaitAttempts(proxy, 100);
        int threads = Thread.getAllStackTraces().size();
        long heap = heapBytes();

        awaitAttempts(proxy, ATTEMPTS_IN_TEN_MINUTES);

        assertThat(names.waitingMax()).as("lookups of one name at a time").isEqualTo(1);
        assertThat(Thread.getAllStackTraces().size()).as("threads").isLessThan(threads + 20);
        proxy.heal();
        if (runsOptionalChecks()) {
            // The timers of a library may hold a closed connection for some seconds.
            await("the heap to shrink to its earlier size", () -> heapBytes() < heap + (1 << 19));
        }
        one.updatePeers(List.of(Member.voter(TWO, NAME + ":" + port), Member.voter(THREE, three.address())));
        sendUntilItArrives(one, THREE, "to an IP address", atThree);
        one.close();
    }

    private static void awaitAttempts(TcpProxy proxy, int count) {
        for (int done = 0; done < count; done += 50) {
            long before = proxy.accepted();
            await("50 more attempts", () -> proxy.accepted() >= before + 50);
        }
    }

    private static long heapBytes() {
        LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    /** An attempt that waits for the first address would take longer than the test does. */
    @Test
    void addressesThatDropPacketsDoNotHoldUpAnother() {
        startTwo(HERE);
        dropPacketsTo(THERE);
        dropPacketsTo(ELSEWHERE);
        names.publish(NAME, THERE, ELSEWHERE, HERE);
        sendUntilItArrives(startOne("connect_timeout", "60s"), TWO, "hello", atTwo);
    }

    @Test
    void addressesThatAcceptConnectionsButAreNotThePeerDoNotHideIt() {
        Transport two = startTwo(HERE);
        start(THREE, THERE, new Arrivals(), PATIENT);
        proxyAt(ELSEWHERE, two).cut();
        names.publish(NAME, THERE, ELSEWHERE, HERE);
        sendUntilItArrives(startOne("connect_timeout", "1s"), TWO, "hello", atTwo);
    }

    /** A handshake at the second address would replace the connection at the first. */
    @Test
    void aDistantPeerWithTwoAddressesKeepsItsConnection() {
        Transport two = startTwo(HERE);
        for (String ip : List.of(THERE, ELSEWHERE)) {
            proxyAt(ip, two).delay(TcpProxy.Direction.FROM_TARGET, Duration.ofMillis(400));
        }
        names.publish(NAME, THERE, ELSEWHERE);
        Transport one = startOne();
        await("a round trip", () -> link(one, TWO).roundTripNanos() > 0);
        sendUntilItArrives(one, TWO, "hello", atTwo);
        assertThat(link(one, TWO).connects()).isEqualTo(1);
    }

    /** The certificates are for the name localhost and for 127.0.0.1. */
    @Test
    void certificatesAreCheckedAgainstTheNameAndNotTheAddress(@TempDir Path directory) {
        assumeTrue(hasTls(), "the transport has no TLS");
        CertificateAuthority authority = new CertificateAuthority("test");
        Transport one = rig.start(ONE, new Arrivals(), tls(authority, directory, ONE));
        Transport two = start(TWO, HERE, atTwo, tls(authority, directory, TWO));
        names.publish(NAME, HERE);
        point(one, TWO, NAME + ":" + port);
        awaitMoreAttempts();
        assertThat(link(one, TWO).connects()).isZero();

        proxyAt(THERE, two);
        names.publish("localhost", THERE);
        point(one, TWO, "localhost:" + port);
        sendUntilItArrives(one, TWO, "hello", atTwo);
    }

    private static Map<String, String> tls(CertificateAuthority authority, Path directory, NodeId node) {
        CertificateAuthority.Issued issued = authority.issue(directory, "node-" + node, "quorate://rig/node/" + node);
        return with(
                PATIENT,
                "tls_certificate",
                issued.certificate().toString(),
                "tls_key",
                issued.key().toString(),
                "tls_trust",
                authority.writeTo(directory.resolve("trust-" + node + ".crt")).toString());
    }

    @Test
    void aLinkThatHasLostLargePacketsWorksOnceItHeals() {
        TcpProxy proxy = proxyAt(THERE, startTwo(HERE));
        names.publish(NAME, THERE);
        Transport one = startOne("keepalive_timeout", "500ms");
        sendUntilItArrives(one, TWO, "small", atTwo);
        proxy.losePacketsOver(1_400);
        Bytes large = TransportFixture.noise(20_000);
        // A transport may wait on that connection, or give it up.
        long end = System.nanoTime() + Duration.ofMillis(1_500).toNanos();
        await("the fault to outlast the keep-alive timeout", () -> !hasArrived(one, large) && System.nanoTime() > end);
        proxy.heal();
        await("a large envelope", () -> hasArrived(one, large));
        sendUntilItArrives(one, TWO, "after", atTwo);
    }

    /** Small messages on the other channel would keep a leader that cannot replicate. */
    @ParameterizedTest
    @ValueSource(ints = {1_400, 4_000})
    void aLinkThatLosesLargePacketsCarriesNothingAndNamesTheMtu(int packetBytesMax) {
        assumeOptionalChecks();
        String[] settings = {"keepalive_timeout", "1s", "connect_timeout", "1s"};
        TcpProxy proxy = proxyAt(THERE, start(TWO, HERE, atTwo, with(PATIENT, settings)));
        names.publish(NAME, THERE);
        Transport one = startOne(settings);
        sendUntilItArrives(one, TWO, "small", atTwo);
        proxy.losePacketsOver(packetBytesMax);
        Bytes large = TransportFixture.noise(20_000);
        await(
                "the MTU as the problem",
                () -> !hasArrived(one, large) && problem(one, TWO).contains(PeerLink.WRONG_MTU));

        AtomicLong arrivedNanos = new AtomicLong(System.nanoTime());
        AtomicInteger arrived = new AtomicInteger();
        await("small envelopes to stop on both channels", () -> {
            Stream.of(Channel.values()).forEach(channel -> one.send(channel, envelope(ONE, TWO, Bytes.utf8("probe"))));
            int now = atTwo.all.size();
            if (arrived.getAndSet(now) != now) {
                arrivedNanos.set(System.nanoTime());
            }
            return System.nanoTime() - arrivedNanos.get()
                    > Duration.ofMillis(2_500).toNanos();
        });
        assertThat(link(one, TWO).connected()).isFalse();

        proxy.heal();
        await("a large envelope", () -> hasArrived(one, large));
    }

    private boolean hasArrived(Transport from, Bytes payload) {
        from.send(Channel.MESSAGES, envelope(ONE, TWO, payload));
        return atTwo.all.stream().anyMatch(each -> each.payload().equals(payload));
    }

    /** Neither the attempt at the old address nor the back-off would end before the test does. */
    @Test
    void aPeerThatHasMovedIsFoundWhereItCallsFromThoughItsNameIsOutdated() {
        assumeOptionalChecks();
        Transport moved = startTwo(HERE);
        dropPacketsTo(THERE);
        names.publish(NAME, THERE);
        Transport one = startOne("connect_timeout", "60s", "reconnect_min", "60s", "reconnect_max", "60s");
        await("an attempt", () -> names.lookups() > 0);
        call(moved, one);
        sendUntilItArrives(one, TWO, "found", atTwo);
    }

    @Test
    void aConnectionToAVanishedHostIsGivenUpOnceThePeerCallsFromElsewhere() {
        assumeOptionalChecks();
        Transport moved = startTwo(HERE);
        TcpProxy oldHost = proxyAt(THERE, start(TWO, ELSEWHERE, new Arrivals(), PATIENT));
        names.publish(NAME, THERE);
        Transport one = startOne();
        awaitConnected(one, TWO);
        oldHost.vanish();
        call(moved, one);
        sendUntilItArrives(one, TWO, "found", atTwo);
    }

    @Test
    void aCallerThatIsRefusedIsNotCalledBack() {
        assumeOptionalChecks();
        Handshake other = new Handshake(CLUSTER, TWO, UUID.randomUUID(), "other", 1, 1_000);
        Transport stranger = rig.create(other, ELSEWHERE + ":0", PATIENT);
        stranger.start();
        TcpProxy itsPort = TcpProxy.to(stranger.address());
        faults.add(itsPort::close);
        port = HostPort.parse(itsPort.address()).port();
        names.publish(NAME, THERE);
        call(stranger, startOne());
        await("the refusal", () -> problem(stranger, ONE).contains("engine"));
        awaitMoreAttempts();
        assertThat(itsPort.accepted()).isZero();
    }

    @Test
    void aSecondProcessWithThePeersIdNeverTakesItsPlace() {
        assumeOptionalChecks();
        Transport copy = start(TWO, HERE, new Arrivals(), PATIENT);
        Transport real = startTwo(THERE);
        names.publish(NAME, THERE);
        Transport one = startOne();
        awaitConnected(one, TWO);
        call(real, one);
        call(copy, one);
        await(
                "both to call in turns",
                () -> link(real, ONE).connects() > 2 && link(copy, ONE).connects() > 2);
        sendUntilItArrives(one, TWO, "to the real one", atTwo);

        real.close();
        await("the loss", () -> !link(one, TWO).connected());
        awaitConnected(copy, ONE);
        awaitMoreAttempts();
        assertThat(link(one, TWO).connected()).isFalse();
    }

    @Test
    void theNameWinsOnceThePeerIsBackAtItsAddress() {
        assumeOptionalChecks();
        Transport copy = start(TWO, HERE, new Arrivals(), PATIENT);
        names.publish(NAME, THERE);
        Transport one = startOne();
        call(copy, one);
        awaitConnected(one, TWO);
        call(startTwo(THERE), one);
        sendUntilItArrives(one, TWO, "to the real one", atTwo);
    }
}
