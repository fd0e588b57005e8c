package io.quorate.server.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.server.tunnel.TestNetwork.End;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class TunnelsTest {
    private static final Bytes HELLO = Bytes.utf8("hello");
    private static final Bytes PIECE = Bytes.wrap(new byte[TunnelOutbox.PIECE_BYTES_MAX]);

    private final TestNetwork network = new TestNetwork(0);

    @Test
    void shortCallTakesOneRoundTripAndLeavesNothingRunning() {
        network.onAccept = end -> end.echoes = true;
        List<End> opened = new ArrayList<>();
        Burst.run(() -> List.of("a", "b").forEach(name -> {
            opened.add(network.open(name, 2));
            opened.get(opened.size() - 1).tunnel.send(HELLO);
        }));
        network.time.advance(2);

        assertThat(opened).allSatisfy(end -> assertThat(end.messages).containsExactly(HELLO));
        assertThat(network.history).hasSize(2);

        opened.forEach(end -> end.tunnel.close());
        network.time.advance(3 * Tunnels.TICK_MILLIS);
        assertThat(network.accepted).hasSize(2).allMatch(end -> end.isClosed);
        assertThat(network.time.isEmpty()).isTrue();
    }

    @Test
    void messagesArriveWholeOnceAndInOrderOnAFaultyNetwork() {
        int completed = 0;
        for (long seed = 0; seed < 40; seed++) {
            completed += exchangeUnderFaults(seed);
        }
        assertThat(completed).as("tunnels that have outlasted all faults").isGreaterThan(100);
    }

    /** A tunnel may fail only if its acceptor restarts, or the faults are heavy. */
    private static int exchangeUnderFaults(long seed) {
        Random random = new Random(seed);
        TestNetwork faulty = new TestNetwork(seed);
        boolean isHarsh = seed % 4 == 0;
        faulty.faults = isHarsh ? 0.4 : 0.03;
        faulty.onAccept = end -> end.echoes = true;
        Map<End, List<Bytes>> sent = new LinkedHashMap<>();
        for (int step = 0; step < 120; step++) {
            if (step % 24 == 0) {
                faulty.refusing.clear();
                faulty.refusing.add(random.nextBoolean() ? 2 : 0);
                sent.put(faulty.open("t" + step, 2, 3), new ArrayList<>());
            }
            End end = List.copyOf(sent.keySet()).get(random.nextInt(sent.size()));
            byte[] message = new byte[random.nextInt(random.nextInt(30) == 0 ? 600_000 : 50)];
            random.nextBytes(message);
            sent.get(end).add(Bytes.wrap(message));
            end.tunnel.send(Bytes.wrap(message));
            end.tunnel.setReading(random.nextBoolean());
            if (isHarsh && random.nextInt(50) == 0) {
                faulty.boot(2);
            }
            faulty.time.advance(random.nextInt(40));
        }
        sent.keySet().forEach(end -> end.tunnel.setReading(true));
        faulty.time.advance(120_000);
        sent.forEach((end, messages) -> check(faulty, end, messages, isHarsh, "seed " + seed + ", " + end.name));
        return (int) sent.keySet().stream().filter(end -> end.failure.isEmpty()).count();
    }

    private static void check(TestNetwork network, End end, List<Bytes> sent, boolean mayFail, String what) {
        List<End> others = network.accepted.stream()
                .filter(other -> other.name.equals(end.name) && !other.messages.isEmpty())
                .toList();
        assertThat(others.size()).as(what).isLessThanOrEqualTo(1);
        others.forEach(other -> assertThat(other.messages.equals(sent.subList(0, other.messages.size())))
                .as(what)
                .isTrue());
        assertThat(end.messages.equals(end.failure.isEmpty() ? sent : sent.subList(0, end.messages.size())))
                .as(what)
                .isTrue();
        if (end.failure.isPresent()) {
            assertThat(mayFail).as(what).isTrue();
            assertThat(end.isOutcomeUnknown() || others.isEmpty()).as(what).isTrue();
        }
    }

    @Test
    void replayedSessionIsNotServedAgainEvenAfterARestart() {
        for (String name : List.of("first", "second")) {
            End end = network.open(name, 2);
            end.tunnel.send(HELLO);
            end.tunnel.close();
            network.time.advance(1_000);
        }
        List<Runnable> old = List.copyOf(network.history);

        old.forEach(Runnable::run);
        network.boot(2);
        old.forEach(Runnable::run);
        network.time.advance(1_000);

        assertThat(network.accepted).hasSize(2).allMatch(end -> end.messages.equals(List.of(HELLO)));
    }

    @Test
    void refusedMessagesGoToTheNextTarget() {
        network.refusing.add(2);
        Bytes large = Bytes.wrap(new byte[3 * TunnelOutbox.WINDOW_BYTES]);
        End end = network.open("a", 2, 3);
        end.tunnel.send(HELLO);
        end.tunnel.send(large);
        network.time.advance(50);

        assertThat(network.accepted)
                .singleElement()
                .matches(other -> other.node == 3 && other.messages.equals(List.of(HELLO, large)));
    }

    @Test
    void tunnelWaitsBrieflyForATargetAndThenFailsWithoutDoubt() {
        network.refusing.addAll(List.of(2, 3));
        End lucky = network.open("a", 2);
        End unlucky = network.open("b", 3);
        List.of(lucky, unlucky).forEach(end -> end.tunnel.send(HELLO));
        network.time.advance(500);
        network.refusing.remove(2);
        network.time.advance(2_000);

        assertThat(network.accepted).singleElement().matches(other -> other.messages.equals(List.of(HELLO)));
        assertThat(unlucky.failure.orElseThrow()).hasMessageContaining("node 3 refuses");
        assertThat(unlucky.isOutcomeUnknown()).isFalse();
    }

    @Test
    void lostConnectionRestartSilenceAndStopFailTheTunnelWithAnUnknownOutcome() {
        assertFailsWithin(200, each -> each.disconnected.add(2));
        assertFailsWithin(1_100, each -> each.boot(2));
        assertFailsWithin(10_200, each -> each.silent.add(2));
        assertFailsWithin(1, each -> each.nodes.get(2).close());
    }

    private static void assertFailsWithin(long millis, Consumer<TestNetwork> fault) {
        TestNetwork network = new TestNetwork(0);
        End end = network.open("a", 2, 3);
        end.tunnel.send(HELLO);
        network.time.advance(60_000);
        assertThat(end.failure).isEmpty();

        fault.accept(network);
        network.time.advance(millis);
        assertThat(end.isOutcomeUnknown()).isTrue();

        network.time.advance(11_000);
        assertThat(network.accepted).singleElement().matches(other -> other.failure.isPresent());
        assertThat(network.time.isEmpty()).isTrue();
    }

    @Test
    void pausedTunnelHoldsItsSenderBackAndNoOther() {
        network.onAccept = end -> end.tunnel.setReading(!end.name.equals("paused"));
        End paused = network.open("paused", 2);
        int count = 0;
        for (; count < 1_000 && paused.tunnel.isReady(); count++) {
            paused.tunnel.send(PIECE);
            network.time.advance(5);
        }
        assertThat(count * PIECE.size()).isLessThan(2 * TunnelOutbox.WINDOW_BYTES);
        network.open("other", 2).tunnel.send(HELLO);
        network.time.advance(1);
        assertThat(network.accepted.get(1).messages).containsExactly(HELLO);

        network.accepted.get(0).tunnel.setReading(true);
        network.time.advance(10);
        assertThat(paused.readies).isEqualTo(1);
        assertThat(network.accepted.get(0).messages.size()).isEqualTo(count);
    }

    @Test
    void allTunnelsTogetherPutLittleIntoTheTransportAndEachNamespaceKeepsLittleUnread() {
        network.onAccept = end -> end.tunnel.setReading(false);
        Bytes window = Bytes.wrap(new byte[TunnelOutbox.WINDOW_BYTES]);
        long count = TunnelInbox.Total.BYTES_MAX / window.size() + 10;
        for (int i = 0; i < count; i++) {
            network.open("t" + i, 2).tunnel.send(window);
        }
        assertThat(network.sentBytes).isLessThan(BatchSequence.WINDOW_BYTES + window.size());

        network.time.advance(1_000);
        assertThat(network.accepted.stream()
                        .filter(end -> end.failure.isPresent())
                        .count())
                .isBetween(10L, 20L);

        network.namespaceId++;
        End quiet = network.open("of another namespace", 2);
        quiet.tunnel.send(window);
        network.time.advance(1_000);
        assertThat(quiet.failure).isEmpty();
    }

    @Test
    void closeFollowsTheQueuedMessagesWhileBothEndsAreFull() {
        network.onAccept = end -> end.tunnel.setReading(false);
        Bytes large = Bytes.wrap(new byte[4 * TunnelOutbox.WINDOW_BYTES]);
        End end = network.open("a", 2);
        end.tunnel.send(large);
        end.tunnel.close();
        network.time.advance(10);
        End other = network.accepted.get(0);
        other.tunnel.send(large);
        network.time.advance(100);
        assertThat(other.tunnel.isReady()).isTrue();
        assertThat(other.isClosed).isFalse();

        other.tunnel.setReading(true);
        network.time.advance(100);
        assertThat(other.isClosed && other.messages.equals(List.of(large))).isTrue();
        assertThat(end.messages).isEmpty();
    }

    @Test
    void abandonedTunnelFailsAtBothEnds() {
        End end = network.open("a", () -> network.time.wallMillis() > 500, 2);
        end.tunnel.send(HELLO);
        network.time.advance(700);

        assertThat(end.failure.orElseThrow().detail().getCode()).isEqualTo(KvErrorCode.TIMEOUT);
        assertThat(end.isOutcomeUnknown()).isTrue();
        assertThat(network.accepted.get(0).failure).isPresent();
    }
}
