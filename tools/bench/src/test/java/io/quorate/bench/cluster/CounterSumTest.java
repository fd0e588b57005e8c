package io.quorate.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import org.junit.jupiter.api.Test;

class CounterSumTest {

    @Test
    void nodesThatAreLostOrStartedAgainDoNotDistortTheCount() {
        CounterSum count = new CounterSum();
        count.update(NodeId.of(1), 1_000);
        count.update(NodeId.of(2), 2_000);
        count.update(NodeId.of(1), 1_010);
        assertThat(count.total()).isEqualTo(10);
        count.update(NodeId.of(1), 1_010);
        count.update(NodeId.of(2), 5);
        count.update(NodeId.of(3), 9_000);
        assertThat(count.total()).isEqualTo(15);
    }
}
