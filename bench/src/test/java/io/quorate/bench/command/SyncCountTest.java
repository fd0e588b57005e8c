package io.quorate.bench.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.v1.StatusReply;
import java.util.List;
import org.junit.jupiter.api.Test;

class SyncCountTest {

    private static StatusReply node(int id, long syncs) {
        return StatusReply.newBuilder().setNode(id).putCounters("log_syncs", syncs).build();
    }

    @Test
    void nodesThatAreLostOrStartedAgainDoNotDistortTheCount() {
        SyncCount count = new SyncCount();
        long begin = count.after(List.of(node(1, 1_000), node(2, 2_000)));

        assertThat(count.after(List.of(node(1, 1_010))) - begin).isEqualTo(10);
        assertThat(count.after(List.of(node(1, 1_010), node(2, 5), node(3, 9_000))) - begin)
                .isEqualTo(15);
    }
}
