package io.quorate.admin.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.json.Json;
import io.quorate.admin.status.CommandOptions;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.ClusterVerdict.State;
import io.quorate.kv.health.NodeVerdict;
import io.quorate.kv.health.NodeVerdict.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class AdviceTest {

    private static String first(State state, Condition third) {
        return all(state, third).get(0).toString();
    }

    private static List<Json> all(State state, Condition third) {
        NodeVerdict node = new NodeVerdict(
                3,
                true,
                third,
                Optional.empty(),
                false,
                OptionalLong.empty(),
                OptionalLong.empty(),
                "",
                0,
                "",
                List.of());
        return new Advice(
                        new ClusterVerdict(state, 0, List.of(node), OptionalInt.empty()),
                        List.of(),
                        Map.of(3, "access refused"),
                        new OperatorCommands(CommandOptions.connecting(""), Optional.empty()))
                .all();
    }

    @Test
    void nodeThatIsCutOffPointsToTheOthersFirst() {
        assertThat(first(State.NO_QUORUM, Condition.DOWN))
                .contains("whether node 3 is up", "\"pageOf\":3", "quorate status");
    }

    @Test
    void lostNodeIsReplacedInOneCommand() {
        assertThat(all(State.DEGRADED, Condition.DOWN).toString()).contains("quorate cluster replace 3");
    }

    @Test
    void reasonWhyANodeIsNotReachedIsReported() {
        assertThat(first(State.DEGRADED, Condition.UNREACHED)).contains("access refused");
    }
}
