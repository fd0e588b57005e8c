package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.placement.RunningQuorum;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StopVerdictTest {
    private static final List<Integer> ORDER = List.of(3, 2, 1);

    private static List<RunningQuorum> running(String rule, Integer... nodes) {
        return List.of(new RunningQuorum("shop", rule, Set.of(1, 2, 3), Set.of(nodes)));
    }

    @Test
    void nodesMayStopWhileTheOthersAreAQuorum() {
        assertThat(StopVerdict.atOnce(running("majority", 1, 2, 3), Set.of(1, 4)).refusals())
                .isEmpty();
        assertThat(StopVerdict.atOnce(running("majority", 1), Set.of(2)).refusals()).isEmpty();
        assertThat(StopVerdict.atOnce(running("majority", 1, 2, 3), Set.of(1, 2)).refusals())
                .hasSize(1);
        assertThat(StopVerdict.atOnce(running("simple:3,1", 1, 2, 3), Set.of(1)).refusals())
                .hasSize(1);
        assertThat(StopVerdict.atOnce(running("majority", 1, 2), Set.of(1)).refusals())
                .containsExactly(
                        "namespace shop has no quorum without node 1: its voters are [1, 2, 3], of which these do not run: [3]");
    }

    @Test
    void itsTurnBringsBackANodeButNotABrokenReplica() {
        assertThat(StopVerdict.inTurn(running("majority", 1, 2), ORDER, Set.of(3)).refusals())
                .isEmpty();
        assertThat(StopVerdict.inTurn(running("majority", 1, 3), ORDER, Set.of(2)).refusals())
                .hasSize(1);
        assertThat(StopVerdict.inTurn(running("majority", 1, 2), ORDER, Set.of()).refusals())
                .hasSize(2);
    }

    @Test
    void anOutageThatCannotBeAvoidedHoldsUpNoRestart() {
        for (List<RunningQuorum> quorums :
                List.of(
                        running("majority", 1),
                        List.of(new RunningQuorum("jobs", "majority", Set.of(2), Set.of(2))))) {
            StopVerdict verdict = StopVerdict.inTurn(quorums, ORDER, Set.of());
            assertThat(verdict.refusals()).isEmpty();
            assertThat(verdict.warnings()).isNotEmpty();
        }
    }
}
