package io.quorate.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A sender with endless entries, on a link that delivers in order at a fixed rate. */
class LinkQueueTest {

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

    /** Runs the link, whose pings wait in its queue too, and returns its average rate. */
    private double run(int ticks, long bytesPerTick, int roundTripTicks) {
        long delivered = 0;
        for (int i = 0; i < ticks; i++) {
            now++;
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
            int measuredTicks = Math.min(MEASURED_TICKS_MAX, roundTripTicks + (int) queueTicks());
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

    /** Each group takes the other's queue for the length of the link, up to the host's limit. */
    @Test
    void theQueueOfTwoGroupsIsBoundedByTheLongestRoundTrip() {
        run(1_000, 1_000, 2);
        groups.add(new LinkQueue(HEARTBEAT_TICKS));

        double longestTicks = 0;
        for (int i = 0; i < 30_000; i++) {
            run(1, 1_000, 2);
            longestTicks = Math.max(longestTicks, queueTicks());
        }

        assertThat(longestTicks).isLessThan(1.5 * (2 * MEASURED_TICKS_MAX + QUEUE_TICKS));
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
