package io.quorate.server.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.kv.health.Concern;
import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LogStallTest {
    private long nanos;
    private final LogStall stall = new LogStall(NodeId.of(3), () -> nanos);

    private List<String> concernsAfter(int seconds, long syncs, boolean isWaiting) {
        for (int i = 0; i < seconds; i++) {
            nanos += TimeUnit.SECONDS.toNanos(1);
            stall.look(syncs, isWaiting);
        }
        StatusReply.Builder status = StatusReply.newBuilder();
        stall.addTo(status);
        return Concern.allOf(status.build()).stream().map(Concern::kind).toList();
    }

    @Test
    void onlyRecordsThatWaitWhileNoSyncEndsAreAStall() {
        assertThat(concernsAfter(10, 1, false)).isEmpty();
        assertThat(concernsAfter(4, 2, true)).isEmpty();
        assertThat(concernsAfter(4, 3, true)).isEmpty();
        assertThat(concernsAfter(2, 3, true)).containsExactly("disk-stalled");
        assertThat(concernsAfter(1, 4, true)).isEmpty();

        nanos += TimeUnit.MINUTES.toNanos(1);
        assertThat(concernsAfter(1, 4, true)).as("after a pause of the process").isEmpty();
    }
}
