package io.quorate.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RefusalCountsTest {

    private final RefusalCounts refusals = new RefusalCounts();

    private boolean refuse(int port, String key) {
        return refusals.add(
                new Requester("shop", "10.0.0.1:" + port, "resp", ""), Refusal.Reason.KEY, "get", key, port);
    }

    @Test
    void repetitionsAreWrittenTogether() {
        assertThat(IntStream.rangeClosed(1, 100).filter(port -> refuse(port, "a")))
                .containsExactly(1);
        assertThat(refusals.endPeriod().repeated()).extracting(Refusal::count).containsExactly(99L);
        assertThat(refuse(101, "a")).isTrue();
        assertThat(refusals.newestFirst()).extracting(Refusal::count).containsExactly(101L);
    }

    @Test
    void floodOfKindsIsCountedAndNotWritten() {
        assertThat(IntStream.range(0, 1_000).filter(key -> refuse(1, "k" + key)))
                .hasSize(RefusalCounts.LINES_PER_PERIOD);
        assertThat(refusals.endPeriod().others()).isEqualTo(1_000 - RefusalCounts.LINES_PER_PERIOD);
        assertThat(refusals.newestFirst())
                .hasSize(RefusalCounts.KINDS_MAX)
                .first()
                .extracting(Refusal::object)
                .isEqualTo("k999");
    }
}
