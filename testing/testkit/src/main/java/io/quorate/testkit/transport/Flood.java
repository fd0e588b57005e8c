package io.quorate.testkit.transport;

import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.THREE;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.await;
import static io.quorate.testkit.transport.TransportRig.envelope;
import static io.quorate.testkit.transport.TransportRig.link;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.Transport;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Node 1 sends node 2 more than its queues hold, and checks that node 3 is not slowed by it. */
final class Flood {

    static final int PAYLOAD_BYTES = 50_000;

    private static final int ROUNDS_WITHOUT_LOAD = 200;

    private final Envelope large = envelope(ONE, TWO, Bytes.wrap(new byte[PAYLOAD_BYTES]));
    private final Transport one;
    private final TransportRig.Arrivals atThree;
    private Duration timeLeft;
    private int round;
    private int mostQueued;

    /**
     * Measures a baseline: how long some deliveries to node 3 take without load. All later rounds under load share one
     * time limit, which grows with the baseline, so that a slow machine gets more time.
     */
    Flood(Transport one, TransportRig.Arrivals atThree) {
        this.one = one;
        this.atThree = atThree;
        long start = System.nanoTime();
        for (int i = 0; i < ROUNDS_WITHOUT_LOAD; i++) {
            String text = "without load " + i;
            await(text, () -> reachesThree(text));
        }
        this.timeLeft = Duration.ofSeconds(30).plusNanos(25 * (System.nanoTime() - start));
    }

    /** Delivers envelopes to node 3 under load, each after the previous one has arrived. */
    void exchangeWithTheOtherPeer(int rounds) {
        for (int i = 0; i < rounds; i++) {
            String text = "round " + round++;
            long start = System.nanoTime();
            until(text + " with the other peer", () -> reachesThree(text));
            timeLeft = timeLeft.minusNanos(System.nanoTime() - start);
            assertThat(timeLeft)
                    .as("the time left for all rounds, after %s", text)
                    .isPositive();
        }
    }

    /** Floods both channels to node 2 until a condition holds. */
    void until(String what, BooleanSupplier condition) {
        await(what, () -> {
            for (Channel channel : Channel.values()) {
                for (int i = 0; i < 20; i++) {
                    one.send(channel, large);
                }
            }
            mostQueued = Math.max(mostQueued, link(one, TWO).queued());
            return condition.getAsBoolean();
        });
    }

    /** The most envelopes that were seen waiting for node 2. */
    int mostQueued() {
        return mostQueued;
    }

    private boolean reachesThree(String text) {
        one.send(Channel.MESSAGES, envelope(ONE, THREE, text));
        return atThree.contains(text);
    }
}
