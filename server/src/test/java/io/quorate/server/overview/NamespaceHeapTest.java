package io.quorate.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.kv.state.HistoryExtent;
import io.quorate.kv.v1.StatusReply;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class NamespaceHeapTest {

    private static StatusReply withFullHistories(int count) {
        HistoryExtent full = new HistoryExtent(25_000, 16 << 20, 1, 25_000, 1);
        StatusReply.Builder status = StatusReply.newBuilder();
        new NamespaceHeap(NodeId.of(1), 512 << 20, () -> Collections.nCopies(count, full))
                .addTo(status);
        return status.build();
    }

    @Test
    void historiesAreAConcernFromAQuarterOfTheHeap() {
        assertThat(withFullHistories(6).getConcernsList()).isEmpty();
        assertThat(withFullHistories(7).getConcerns(0).getProblem()).contains("133 of the 512 MiB");
    }
}
