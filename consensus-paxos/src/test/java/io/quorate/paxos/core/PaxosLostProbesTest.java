package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Vectors.B2;
import static io.quorate.paxos.core.Vectors.item;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Learn;
import io.quorate.paxos.core.PaxosMessage.Learned;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A follower that fetches from a peer which drops probes, as it does while it reads its disk. */
class PaxosLostProbesTest {

    private static final long DECIDED = 100_000;

    private final Bench bench = Bench.of(3);
    private final ArrayDeque<Learn> requests = new ArrayDeque<>();

    private void pass(int ticks, boolean answersProbes) {
        for (int i = 0; i < ticks; i++) {
            bench.receive(N2, new Accept(B2, 1, 0, DECIDED, List.of())).tick(1);
            for (Learn learn : bench.take(Learn.class)) {
                if (learn.first() <= learn.last()) {
                    requests.add(learn);
                } else if (answersProbes) {
                    bench.receive(N2, new Learned(List.of(), DECIDED));
                }
            }
        }
    }

    @Test
    void requestsThatAreLostAfterManyProbesAreSoonRepeated() {
        bench.core.onRoundTrip(1, bench);
        for (int i = 0; i < 100; i++) {
            pass(6, false);
            Learn learn = requests.remove();
            List<Item> items = LongStream.rangeClosed(learn.first(), learn.last())
                    .mapToObj(slot -> item(slot, B2, "x".repeat(400)))
                    .toList();
            bench.receive(N2, new Learned(items, DECIDED)).sync().applied(learn.last());
        }
        pass(1, false);
        assertThat(requests).hasSizeGreaterThan(1);
        requests.clear();

        pass(50, true);

        assertThat(requests).isNotEmpty();
    }
}
