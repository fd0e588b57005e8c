package io.quorate.admin.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.ClusterVerdict.State;
import io.quorate.kv.health.NodeVerdict;
import io.quorate.kv.health.NodeVerdict.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class LossTimesTest {

    private static final Instant LOSS = Instant.parse("2026-03-01T12:00:59.900Z");

    private final LossTimes times = new LossTimes();

    @Test
    void timeOfALossStaysUntilTheNextLoss() {
        assertThat(shown(LOSS)).contains(LOSS);
        assertThat(shown(LOSS.plusMillis(800))).contains(LOSS);
        assertThat(shown(LOSS.plusSeconds(60))).contains(LOSS.plusSeconds(60));
    }

    private Optional<Instant> shown(Instant found) {
        NodeVerdict lost = new NodeVerdict(
                3,
                true,
                Condition.DOWN,
                Optional.of(found),
                false,
                OptionalLong.empty(),
                OptionalLong.empty(),
                "",
                0,
                "",
                List.of());
        return times.withFirstLossTimes(new ClusterVerdict(State.DEGRADED, 1, List.of(lost), OptionalInt.of(0)))
                .nodes()
                .get(0)
                .since();
    }
}
