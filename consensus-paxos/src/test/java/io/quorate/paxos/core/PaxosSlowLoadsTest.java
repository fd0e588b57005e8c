package io.quorate.paxos.core;

import static io.quorate.paxos.core.Bench.N2;
import static io.quorate.paxos.core.Bench.N3;
import static io.quorate.paxos.core.Vectors.B2;
import static io.quorate.paxos.core.Vectors.item;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Learn;
import io.quorate.paxos.core.PaxosMessage.Learned;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that serves small requests for values that are only on its disk. */
class PaxosSlowLoadsTest {

    private final Bench bench = Bench.of(3);

    private static Item itemAt(long slot) {
        return item(slot, B2, "value " + slot);
    }

    private void serve(int loadTicks) {
        for (long slot = 1; slot <= 40; slot++) {
            bench.receive(N2, new Accept(B2, slot, 0, slot - 1, List.of(itemAt(slot))))
                    .sync();
        }
        bench.receive(N2, new Accept(B2, 41, 0, 40, List.of())).applied(40);
        bench.core.acceptor().slots().forgetDecided();
        bench.loadTicks = loadTicks;
        for (long slot = 1; slot < 40; slot += 2) {
            bench.receive(N3, new Learn(slot, slot + 1));
            assertThat(bench.take(Learned.class))
                    .filteredOn(learned -> !learned.items().isEmpty())
                    .containsExactly(new Learned(List.of(itemAt(slot), itemAt(slot + 1)), 40));
        }
    }

    @Test
    void aSlowDiskIsReadInWholeBatches() {
        serve(4);

        assertThat(bench.loads).isLessThanOrEqualTo(5);
    }

    @Test
    void aFastDiskIsReadForEachRequest() {
        serve(0);

        assertThat(bench.loads).isEqualTo(20);
    }
}
