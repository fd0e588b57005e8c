package io.quorate.testkit.transport;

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
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.Member;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.testkit.net.TcpProxy;
import io.quorate.testkit.net.TcpProxy.Direction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The conformance kit for transports between processes when the network between two nodes breaks. Extend this class,
 * name the provider, and run it as a test.
 */
@Timeout(120)
public abstract class NetworkTck extends NetworkFixture {

    @Test
    void aResetConnectionIsReestablished() {
        Transport one = startOne();
        sendUntilItArrives(one, TWO, "before", atTwo);
        proxy.reset();
        await("the loss", () -> link(one, TWO).connects() > 1);
        sendUntilItArrives(one, TWO, "after", atTwo);
        assertThat(problem(one, TWO)).isEmpty();
    }

    @Test
    void aSilentConnectionIsDetectedAndReestablished() {
        Transport one = startOne("keepalive_timeout", "500ms", "connect_timeout", "5s");
        sendUntilItArrives(one, TWO, "before", atTwo);
        proxy.cut(Direction.FROM_TARGET);
        await("the silence to be noticed", () -> !link(one, TWO).connected());
        await(
                "the reason that Link.disconnected was given",
                () -> !problem(one, TWO).isEmpty());
        if (runsOptionalChecks()) {
            assertThat(problem(one, TWO)).containsAnyOf("silent", "no handshake within");
        }
        proxy.heal();
        sendUntilItArrives(one, TWO, "after", atTwo);
    }

    @Test
    void aPeerIsTriedAtItsInitialAddressIfItsMemberAddressFails() {
        assumeTrue(runsOptionalChecks(), "an optional check");
        List<Member> atFirst = List.of(Member.voter(TWO, two.address()));
        Transport one = rig.create(handshake(ONE), "localhost:0", atFirst, PATIENT);
        proxy.refuse();
        point(one, TWO, proxy.address());
        one.start();
        sendUntilItArrives(one, TWO, "found", atTwo);
        assertThat(link(one, TWO).address()).isEqualTo(two.address());
        point(one, TWO, two.address());
        assertThat(link(one, TWO).connects()).isEqualTo(1);
    }

    @Test
    void bothAddressesOfAPeerAreNamedIfItIsAtNeither() {
        assumeTrue(runsOptionalChecks(), "an optional check");
        try (TcpProxy atFirst = TcpProxy.to(two.address())) {
            List<Member> peers = List.of(Member.voter(TWO, atFirst.address()));
            Transport one = rig.create(handshake(ONE), "localhost:0", peers, PATIENT);
            atFirst.refuse();
            proxy.refuse();
            point(one, TWO, proxy.address());
            one.start();
            await(
                    "both to be named",
                    () -> problem(one, TWO).contains(atFirst.address())
                            && problem(one, TWO).contains(proxy.address()));
        }
    }

    @Test
    void anIdleConnectionStaysOpen() {
        Transport one = startOne();
        awaitConnected(one, TWO);
        await("both channels to connect", () -> proxy.accepted() >= 2);
        long before = proxy.bytes(Direction.FROM_TARGET);
        await("a second of keepalive pings", () -> proxy.bytes(Direction.FROM_TARGET) > before + 20 * 14);
        assertThat(link(one, TWO).connects()).isEqualTo(1);
        assertThat(proxy.accepted()).as("one for messages, one for bulk").isEqualTo(2);
    }

    @Test
    void whatIsSentWhileThePeerIsAwayIsDroppedAndCounted() {
        Transport one = startOne("reconnect_min", "60s", "reconnect_max", "60s");
        awaitConnected(one, TWO);
        proxy.refuse();
        proxy.reset();
        await("the loss", () -> !link(one, TWO).connected());
        // One attempt follows the loss at once, and opens the queue again until it has failed.
        await("envelopes to be refused and counted, with none left in the queue", () -> {
            long before = link(one, TWO).dropped();
            boolean isTaken = one.send(Channel.MESSAGES, envelope(ONE, TWO, "x"))
                    || one.send(Channel.MESSAGES, envelope(ONE, TWO, "y"));
            PeerLink after = link(one, TWO);
            return !isTaken && after.dropped() >= before + 2 && after.queued() == 0;
        });
    }

    @Test
    void reconnectionAttemptsBackOff() {
        Transport one = startOne("reconnect_min", "20ms", "reconnect_max", "60s");
        awaitConnected(one, TWO);
        long start = System.nanoTime();
        long before = proxy.accepted();
        proxy.refuse();
        proxy.reset();
        // The delay between attempts begins at 10 to 20 ms and doubles, so six attempts take more
        // than 200 ms.
        await("some attempts of both channels", () -> proxy.accepted() - before >= 12);
        long took = System.nanoTime() - start;
        assertThat(took).as("six attempts of each").isGreaterThan(200_000_000L);
    }

    @Test
    void aPeerThatCallsIsCalledBackAtOnce() {
        Transport one = startOne("reconnect_min", "60s", "reconnect_max", "60s");
        awaitConnected(one, TWO);
        proxy.refuse();
        proxy.reset();
        await("the loss", () -> !link(one, TWO).connected());
        await("the attempt to fail", () -> problem(one, TWO).length() > 0);
        proxy.heal();
        point(two, ONE, one.address());
        awaitConnected(one, TWO);
    }

    @Test
    void aSlowLinkFillsTheQueueOfItsChannelAndNoMore() {
        Transport one = startOne();
        awaitConnected(one, TWO);
        proxy.throttle(Direction.TO_TARGET, 300_000);
        Envelope large = envelope(ONE, TWO, Bytes.wrap(new byte[50_000]));
        long before = proxy.bytes(Direction.TO_TARGET);
        await("600 kB to pass the slow link", () -> {
            one.send(Channel.BULK, large);
            return proxy.bytes(Direction.TO_TARGET) > before + 600_000;
        });
        int full = (int) (TransportRig.LIMITS.queueBytesMax() / 50_000);
        await(
                "a full queue",
                () -> !one.send(Channel.BULK, large) && link(one, TWO).queued() >= full - 8);
        assertThat(link(one, TWO).dropped()).isPositive();
        assertThat(link(one, TWO).sentBytes())
                .as("what buffers and flow control hold")
                .isLessThan(8 << 20);
        assertThat(link(one, TWO).queued()).isLessThanOrEqualTo(full);
        proxy.heal();
        await("the queue to empty", () -> link(one, TWO).queued() == 0);
        assertThat(link(one, TWO).connects()).isEqualTo(1);
    }

    /** The peer behaves like a stopped process: its connections stay open, but it reads and sends nothing. */
    @Test
    void aPeerThatStopsUnderFullLoadCostsItsQueueSlowsNobodyAndCatchesUp() {
        TransportRig.Arrivals atThree = new TransportRig.Arrivals();
        Transport three = rig.start(THREE, atThree, PATIENT);
        Transport one = rig.start(ONE, new TransportRig.Arrivals(), PATIENT);
        one.updatePeers(List.of(Member.voter(TWO, proxy.address()), Member.voter(THREE, three.address())));
        awaitConnected(one, TWO);
        awaitConnected(one, THREE);
        Flood flood = new Flood(one, atThree);
        proxy.cut();

        flood.exchangeWithTheOtherPeer(500);
        assertThat(link(one, TWO).dropped()).isPositive();
        long accepted = proxy.accepted();
        // The proxy also holds back the bytes of new connections, so their handshakes stall.
        proxy.reset();
        flood.until("an attempt to reconnect", () -> proxy.accepted() > accepted);
        flood.exchangeWithTheOtherPeer(500);
        proxy.heal();
        flood.until("a new connection", () -> link(one, TWO).connects() > 1);

        assertThat(link(one, THREE).connects()).isEqualTo(1);
        int full = 2 * (int) (TransportRig.LIMITS.queueBytesMax() / Flood.PAYLOAD_BYTES);
        assertThat(flood.mostQueued()).as("two full queues").isLessThanOrEqualTo(full);
        sendUntilItArrives(one, TWO, "after", atTwo);
    }

    @Test
    void aLongTransferDoesNotHoldUpMessages() {
        AtomicInteger bulk = new AtomicInteger();
        two.unlisten(0);
        two.listen(0, (channel, envelope) -> {
            if (channel == Channel.BULK) {
                bulk.incrementAndGet();
            } else {
                two.send(Channel.MESSAGES, envelope(TWO, ONE, envelope.payload()));
            }
        });
        TransportRig.Arrivals atOne = new TransportRig.Arrivals();
        Transport one = rig.start(ONE, atOne, PATIENT);
        point(one, TWO, proxy.address());
        point(two, ONE, one.address());
        awaitConnected(one, TWO);
        awaitConnected(two, ONE);
        proxy.throttle(Direction.TO_TARGET, 1 << 20);
        int chunks = 400;
        Thread transfer = new Thread(() -> {
            Envelope chunk = envelope(ONE, TWO, Bytes.wrap(new byte[100_000]));
            for (int i = 0; i < chunks; i++) {
                await("queue capacity", () -> one.send(Channel.BULK, chunk) || !isUp(one));
            }
        });
        transfer.start();
        await("the transfer to start", () -> bulk.get() > 0);
        for (int i = 0; i < 20; i++) {
            String text = "round " + i;
            await(text, () -> {
                one.send(Channel.MESSAGES, envelope(ONE, TWO, text));
                return atOne.contains(text);
            });
        }
        assertThat(bulk.get()).as("most of the transfer is still to come").isLessThan(chunks / 2);
        await("chunks to wait in the queue", () -> link(one, TWO).queued() > 0);
        one.close();
        awaitEnd(transfer);
    }

    private static boolean isUp(Transport transport) {
        return link(transport, TWO).connected();
    }

    private static void awaitEnd(Thread thread) {
        await("the thread to end", () -> !thread.isAlive());
    }

    @Test
    void aNameIsLookedUpAgainAtEachConnection(@TempDir Path directory) throws IOException, InterruptedException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + hosts,
                        "-Dsun.net.inetaddr.ttl=0",
                        "-cp",
                        System.getProperty("java.class.path"),
                        MovedName.class.getName(),
                        provider().getClass().getName(),
                        hosts.toString(),
                        // Underscores are not valid in DNS host names, but containers use
                        // them.
                        runsOptionalChecks() ? "my_peer.test" : "peer.test")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(output).contains(MovedName.DONE);
        assertThat(process.waitFor()).isZero();
    }

    @Test
    void theRoundTripIsMeasured() {
        Transport one = startOne();
        await("a measurement, by Link.answered", () -> link(one, TWO).roundTripNanos() > 0);
        assertThat(link(one, TWO).roundTripNanos())
                .isLessThan(Duration.ofSeconds(30).toNanos());
        proxy.delay(Direction.TO_TARGET, Duration.ofMillis(150));
        await(
                "the delay to be seen",
                () -> link(one, TWO).roundTripNanos() > Duration.ofMillis(75).toNanos());
        assertThat(link(one, TWO).connects()).isEqualTo(1);
        // Pings do not count as batches.
        assertThat(link(one, TWO).batches()).isZero();
    }

    @Test
    void whatGathersIsCountedAsOneBatch() {
        Transport one = startOne();
        awaitConnected(one, TWO);
        proxy.cut(Direction.TO_TARGET);
        Bytes payload = Bytes.wrap(new byte[1_000]);
        AtomicLong taken = new AtomicLong();
        await("more than one envelope to wait", () -> {
            taken.addAndGet(one.send(Channel.MESSAGES, envelope(ONE, TWO, payload)) ? 1 : 0);
            return link(one, TWO).queued() > 1;
        });
        proxy.heal();
        await("all to leave", () -> link(one, TWO).sent() == taken.get());
        await("a batch to be counted", () -> link(one, TWO).batches() > 0);
        PeerLink after = link(one, TWO);
        assertThat(after.batches()).isLessThan(after.sent());
        assertThat(after.envelopesPerBatch()).isGreaterThan(1);
        await("all to be written", () -> link(one, TWO).wireBytes() > 1_000 * taken.get());
        // Wait, since the two counters are not updated atomically, and a ping may change them at
        // any time.
        await(
                "both byte counters to agree",
                () -> link(one, TWO).encodedBytes() == link(one, TWO).wireBytes());
    }

    @Test
    void whatCompressionSavesIsCounted() {
        assumeTrue(
                provider().settings().stream()
                        .filter(setting -> setting.key().equals("compression"))
                        .anyMatch(setting -> setting.problem("zstd").isEmpty()),
                "the transport does not compress by zstd");
        Transport one = startOne("compression", "zstd");
        Bytes payload = Bytes.utf8("again and ".repeat(1_000));
        await("ten batches", () -> {
            one.send(Channel.BULK, envelope(ONE, TWO, payload));
            return link(one, TWO).batches() > 10 && link(one, TWO).encodedBytes() > 100_000;
        });
        assertThat(link(one, TWO).compressionRatio()).isBetween(0.0001, 0.2);
        await("it to arrive", () -> atTwo.all.stream().anyMatch(e -> e.payload().equals(payload)));
    }

    @Test
    void nodesThatGatherDifferentlyUnderstandEachOther() {
        Transport one = startOne("batch_bytes_max", "4MiB");
        Transport three = rig.start(THREE, new TransportRig.Arrivals(), with(PATIENT, "batch_bytes_max", "1KiB"));
        point(three, TWO, two.address());
        awaitConnected(one, TWO);
        awaitConnected(three, TWO);
        Bytes payload = Bytes.wrap(new byte[30_000]);
        for (int i = 0; i < 1_000; i++) {
            one.send(Channel.MESSAGES, envelope(ONE, TWO, payload));
            three.send(Channel.MESSAGES, envelope(THREE, TWO, payload));
        }
        await("all to leave", () -> link(one, TWO).queued() + link(three, TWO).queued() == 0);
        sendUntilItArrives(one, TWO, "the last", atTwo);
        assertThat(link(one, TWO).connects()).isEqualTo(1);
        assertThat(atTwo.all).filteredOn(e -> e.payload().equals(payload)).isNotEmpty();
    }

    @Test
    void aListenerThatBlocksForOnePeerDoesNotHoldUpAnother() {
        CountDownLatch mayGoOn = new CountDownLatch(1);
        CountDownLatch blocked = new CountDownLatch(1);
        TransportRig.Arrivals fromThree = new TransportRig.Arrivals();
        two.unlisten(0);
        two.listen(0, (channel, envelope) -> {
            if (envelope.from().equals(THREE)) {
                fromThree.onEnvelope(channel, envelope);
                return;
            }
            blocked.countDown();
            try {
                mayGoOn.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        Transport one = startOne();
        Transport three = rig.start(THREE, new TransportRig.Arrivals(), PATIENT);
        point(three, TWO, two.address());
        await("the listener to block", () -> {
            one.send(Channel.MESSAGES, envelope(ONE, TWO, "x"));
            return blocked.getCount() == 0;
        });
        await("what node 3 sends", () -> {
            three.send(Channel.MESSAGES, envelope(THREE, TWO, "y"));
            return fromThree.contains("y");
        });
        mayGoOn.countDown();
    }

    @Test
    void whatAnOldConnectionStillHoldsIsNotDeliveredAfterTheNewOneCame() {
        Transport one = startOne();
        sendUntilItArrives(one, TWO, "before", atTwo);
        proxy.cut(Direction.TO_TARGET);
        one.send(Channel.MESSAGES, envelope(ONE, TWO, "held back"));
        await("it to leave", () -> link(one, TWO).queued() == 0);
        // Give node 1 the real address of node 2, which bypasses the proxy.
        one.updatePeers(List.of(Member.voter(TWO, two.address())));
        sendUntilItArrives(one, TWO, "new", atTwo);
        proxy.heal();
        sendUntilItArrives(one, TWO, "newer", atTwo);
        assertThat(atTwo.contains("held back")).isFalse();
    }

    @Test
    void closingIsQuickThoughAPeerIsSilentAndAListenerBlocks() throws IOException {
        CountDownLatch blocked = new CountDownLatch(1);
        CountDownLatch interrupted = new CountDownLatch(1);
        Transport one = startOne();
        two.unlisten(0);
        two.listen(0, (channel, envelope) -> {
            blocked.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted.countDown();
            }
        });
        await("the listener to block", () -> {
            one.send(Channel.MESSAGES, envelope(ONE, TWO, "x"));
            return blocked.getCount() == 0;
        });
        String address = two.address();
        proxy.cut();
        one.close();
        two.close();
        assertThat(interrupted.getCount())
                .as("Network.Running.close interrupts a listener that blocks")
                .isZero();
        await("every thread to end", () -> threads().isEmpty());
        int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    }

    /** The threads of nodes 1 and 2. */
    private List<String> threads() {
        String ours = provider().name() + "-[12]-.*";
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.matches(ours))
                .toList();
    }
}
