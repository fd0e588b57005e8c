package io.quorate.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sender with endless entries, on a link that delivers in order at a fixed rate. */
class LinkQueueTest {

    private static final long TICK_NANOS = 10_000_000;
    private static final int HEARTBEAT_TICKS = 10;
    private static final int QUEUE_TICKS = 3 * HEARTBEAT_TICKS;

    /** The longest round trip that the host reports. */
    private static final int MEASURED_TICKS_MAX = 100;

    private record Reply(LinkQueue to, long sequence, double tick, long bytes) {}

    private final LinkQueue queue = new LinkQueue(HEARTBEAT_TICKS);
    private final List<LinkQueue> groups = new ArrayList<>(List.of(queue));
    private final ArrayDeque<Reply> replies = new ArrayDeque<>();
    private long now;
    private long sequence;
    private double busyUntil;
    private double longestTicks;
    private long sentBytes;

    /** Whether the groups go by the node's length of the link, instead of its pings. */
    private boolean isShared;

    private final LinkLength length = new LinkLength();

    /** Runs the link, whose pings wait in its queue too, and returns its average rate. */
    private double run(int ticks, long bytesPerTick, int roundTripTicks) {
        long delivered = 0;
        for (int i = 0; i < ticks; i++) {
            now++;
            longestTicks = Math.max(longestTicks, queueTicks());
            if (now % HEARTBEAT_TICKS == 1) {
                long ping = 1 + (long) ((roundTripTicks + queueTicks()) * TICK_NANOS);
                length.onStatus(
                        new PeerLink(
                                NodeId.of(2),
                                "",
                                true,
                                0,
                                sentBytes,
                                0,
                                0,
                                0,
                                0,
                                0,
                                0,
                                0,
                                1,
                                ping,
                                Optional.empty(),
                                -1),
                        now * TICK_NANOS);
            }
            while (!replies.isEmpty() && replies.getFirst().tick <= now) {
                Reply reply = replies.removeFirst();
                delivered += reply.bytes;
                reply.to.onReply(reply.sequence, now);
            }
            for (LinkQueue group : groups) {
                fill(group, bytesPerTick, roundTripTicks);
            }
        }
        return (double) delivered / ticks;
    }

    private void fill(LinkQueue group, long bytesPerTick, int roundTripTicks) {
        while (group.hasRoom()) {
            long bytes = Math.min(1 << 20, group.messageBytesMax());
            int measuredTicks = Math.min(
                    MEASURED_TICKS_MAX,
                    isShared ? (int) (length.nanos() / TICK_NANOS) : roundTripTicks + (int) queueTicks());
            sentBytes += bytes;
            group.onSent(++sequence, bytes, now, measuredTicks);
            busyUntil = Math.max(busyUntil, (double) now) + (double) bytes / (double) bytesPerTick;
            replies.addLast(new Reply(group, sequence, busyUntil + roundTripTicks, bytes));
        }
    }

    private double queueTicks() {
        return Math.max(0.0, busyUntil - now);
    }

    @Test
    void aFastLongLinkIsFullAfterAFewRoundTrips() {
        run(6 * 20, 1 << 20, 20);

        assertThat(run(1_000, 1 << 20, 20)).isGreaterThan(0.95 * (1 << 20));
    }

    @Test
    void theQueueBeforeAThinLinkStaysShort() {
        run(1_000, 1_000, 2);

        assertThat(run(10_000, 1_000, 2)).isGreaterThan(950);
        assertThat(queueTicks()).isLessThan(2 * QUEUE_TICKS);
    }

    @ParameterizedTest
    @CsvSource({"2, 1000, 2", "2, 10000, 10", "5, 10000, 2", "30, 100000, 20"})
    void theGroupsOfANodeTogetherKeepTheQueueOfOne(int count, long bytesPerTick, int roundTripTicks) {
        isShared = true;
        while (groups.size() < count) {
            run(300, bytesPerTick, roundTripTicks);
            groups.add(new LinkQueue(HEARTBEAT_TICKS));
        }
        run(1_000, bytesPerTick, roundTripTicks);

        longestTicks = 0;
        assertThat(run(30_000, bytesPerTick, roundTripTicks)).isGreaterThan(0.95 * bytesPerTick);
        assertThat(longestTicks).isLessThan(1.5 * (roundTripTicks + QUEUE_TICKS));
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 29, 31, 80})
    void theGroupsOfANodeFillALinkThatBecomesLonger(int roundTripTicks) {
        isShared = true;
        groups.add(new LinkQueue(HEARTBEAT_TICKS));
        groups.add(new LinkQueue(HEARTBEAT_TICKS));
        run(1_000, 100_000, 0);
        run(6_000, 100_000, roundTripTicks);

        assertThat(run(2_000, 100_000, roundTripTicks)).isGreaterThan(90_000);
    }

    @Test
    void theQueueShrinksWhenTheLinkBecomesThin() {
        run(1_000, 100_000, 2);
        run(5_000, 1_000, 2);

        assertThat(queueTicks()).isLessThan(2 * QUEUE_TICKS);
    }

    @Test
    void aLinkThatBecomesLongerIsFilledAgain() {
        run(1_000, 100_000, 0);
        run(3_000, 100_000, 80);

        assertThat(run(2_000, 100_000, 80)).isGreaterThan(95_000);
    }

    @Test
    void theMessagesToASilentPeerAreRememberedAsOne() {
        for (int i = 1; i <= 128 << 10; i++) {
            queue.onSent(i, 1, 0, 0);
        }

        queue.onReply((128 << 10) - 1, 1_000);
        assertThat(queue.hasRoom()).as("before the last of them is answered").isFalse();

        queue.onReply(128 << 10, 1_000);
        assertThat(queue.hasRoom()).isTrue();
    }

    @Test
    void theReplyToAHeartbeatMakesRoomAfterALoss() {
        queue.onSent(1, 1 << 20, 0, 0);
        assertThat(queue.hasRoom()).isFalse();

        queue.onReply(2, 1_000);

        assertThat(queue.hasRoom()).isTrue();
    }
}
