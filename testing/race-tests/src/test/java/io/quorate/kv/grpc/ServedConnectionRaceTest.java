package io.quorate.kv.grpc;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

class ServedConnectionRaceTest {
    private static final int REPLY = 64 << 10;
    private static final FrontEndLimits LIMITS =
            new FrontEndLimits(1, 1, REPLY, 4 * REPLY, Duration.ofDays(1), Duration.ofDays(1));

    @RaceTest(
            @Planted(
                    in = ServedConnection.class,
                    right = "pausedStreams.add(wake); wakeStreams();",
                    wrong = "pausedStreams.add(wake);"))
    void aPausedStreamIsWokenOnceWhenTheClientHasRead() {
        explore(100, () -> {
            ServedConnection connection = connection(ClientBudget.of(LIMITS));
            ServedConnection.UnreadBytes unread = connection.new UnreadBytes();
            unread.reserve(REPLY);
            AtomicInteger sends = new AtomicInteger();
            concurrently(
                    () -> {
                        if (connection.hasRoomForStream(sends::incrementAndGet)) {
                            sends.incrementAndGet();
                        }
                    },
                    () -> unread.releaseAll());
            check(sends.get() == 1, "the stream goes on once");
        });
    }

    @RaceTest(
            @Planted(
                    in = ServedConnection.class,
                    right = "synchronized Optional<Overload> reserveLarge(",
                    wrong = "Optional<Overload> reserveLarge("))
    void unreadBytesStayWithinTheLimitAndReturnToZero() {
        explore(40, () -> {
            ClientBudget budget = ClientBudget.of(LIMITS);
            ServedConnection connection = connection(budget);
            ServedConnection.UnreadBytes ending = connection.new UnreadBytes();
            ServedConnection.UnreadBytes other = connection.new UnreadBytes();
            concurrently(
                    () -> {
                        if (ending.reserve(REPLY).isEmpty()) {
                            ending.release(REPLY);
                        }
                    },
                    () -> {
                        ending.close();
                        other.releaseAll();
                    },
                    () -> {
                        other.reserve(REPLY);
                        check(budget.buffers().heldBytes() <= REPLY, "the limit holds");
                    });
            other.close();
            check(budget.buffers().heldBytes() == 0, "the node's budget returns to zero");
            ServedConnection.UnreadBytes next = connection.new UnreadBytes();
            check(next.reserve(REPLY).isEmpty() && next.reserve(REPLY).isPresent(), "so does the connection's");
        });
    }

    private static ServedConnection connection(ClientBudget budget) {
        return new ServedConnection(
                KvCaller.ofPeer(null, null), budget.addPort().accept(() -> {}).orElseThrow(), budget);
    }
}
