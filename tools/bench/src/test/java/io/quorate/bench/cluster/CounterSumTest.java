package io.quorate.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.bench.load.Cost;
import io.quorate.bench.load.Work;
import org.junit.jupiter.api.Test;

class CounterSumTest {

    private final CounterSum count = new CounterSum();

    private static Work syncs(long count) {
        return Work.of(Cost.SYNCS, count);
    }

    @Test
    void nodesThatAreLostOrStartedAgainDoNotDistortTheCount() {
        count.update(NodeId.of(1), syncs(1_000));
        count.update(NodeId.of(2), syncs(2_000));
        count.update(NodeId.of(1), syncs(1_010));
        assertThat(count.total()).isEqualTo(syncs(10));
        count.update(NodeId.of(1), syncs(1_010));
        count.update(NodeId.of(2), syncs(5));
        count.update(NodeId.of(3), syncs(9_000));
        assertThat(count.total()).isEqualTo(syncs(15));
    }

    @Test
    void costThatOneNodeDoesNotCountIsUnknown() {
        count.update(NodeId.of(1), syncs(7).and(Work.of(Cost.MESSAGES, 3)));
        count.update(NodeId.of(2), syncs(7));
        assertThat(count.total()).isEqualTo(syncs(0));
    }
}
