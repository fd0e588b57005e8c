package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.placement.RunningQuorum;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StopVerdictTest {
    private static final List<Integer> ORDER = List.of(3, 2, 1);

    private final ReplicaLags lags = new ReplicaLags();

    private static List<RunningQuorum> running(String rule, Integer... nodes) {
        return List.of(new RunningQuorum("shop", rule, Set.of(1, 2, 3), Set.of(nodes)));
    }

    @Test
    void nodesMayStopWhileTheOthersAreAQuorum() {
        assertThat(StopVerdict.atOnce(running("majority", 1, 2, 3), Set.of(1, 4), lags)
                        .refusals())
                .isEmpty();
        assertThat(StopVerdict.atOnce(running("majority", 1), Set.of(2), lags).refusals())
                .isEmpty();
        assertThat(StopVerdict.atOnce(running("majority", 1, 2, 3), Set.of(1, 2), lags)
                        .refusals())
                .hasSize(1);
        assertThat(StopVerdict.atOnce(running("simple:3,1", 1, 2, 3), Set.of(1), lags)
                        .refusals())
                .hasSize(1);
        assertThat(StopVerdict.atOnce(running("majority", 1, 2), Set.of(1), lags)
                        .refusals())
                .containsExactly(
                        "namespace shop has no quorum without node 1: its voters are [1, 2, 3], of which these do not run: [3]");
    }

    @Test
    void itsTurnBringsBackANodeButNotABrokenReplica() {
        assertThat(StopVerdict.inTurn(running("majority", 1, 2), ORDER, Set.of(3), lags)
                        .refusals())
                .isEmpty();
        assertThat(StopVerdict.inTurn(running("majority", 1, 3), ORDER, Set.of(2), lags)
                        .refusals())
                .hasSize(1);
        assertThat(StopVerdict.inTurn(running("majority", 1, 2), ORDER, Set.of(), lags)
                        .refusals())
                .hasSize(2);
    }

    @Test
    void anOutageThatCannotBeAvoidedHoldsUpNoRestart() {
        for (List<RunningQuorum> quorums :
                List.of(running("majority", 1), List.of(new RunningQuorum("jobs", "majority", Set.of(2), Set.of(2))))) {
            StopVerdict verdict = StopVerdict.inTurn(quorums, ORDER, Set.of(), lags);
            assertThat(verdict.refusals()).isEmpty();
            assertThat(verdict.warnings()).isNotEmpty();
        }
    }

    @Test
    void aReplicaThatIsBehindMayStopButTakesNoOnesPlace() {
        List<RunningQuorum> all = running("majority", 1, 2, 3);
        lags.look(all.get(0), 9, Map.of(1, 0L, 2, 0L, 3, 1L), Set.of());

        assertThat(StopVerdict.atOnce(all, Set.of(3), lags).refusals()).isEmpty();
        assertThat(StopVerdict.atOnce(all, Set.of(2), lags).refusals())
                .singleElement()
                .asString()
                .endsWith("[3]");
        assertThat(StopVerdict.inTurn(all, ORDER, Set.of(), lags).refusals()).isEmpty();
        assertThat(StopVerdict.inTurn(all, List.of(2, 3, 1), Set.of(), lags).refusals())
                .hasSize(1);
    }

    @Test
    void aReplicaThatIsBehindIsStillNeededWhileAnotherIsDown() {
        List<RunningQuorum> two = running("majority", 1, 2);
        lags.look(two.get(0), 9, Map.of(1, 0L, 2, 1L), Set.of());

        assertThat(StopVerdict.atOnce(two, Set.of(2), lags).refusals()).hasSize(1);
        assertThat(StopVerdict.inTurn(two, List.of(1), Set.of(3), lags).refusals())
                .hasSize(1);
        assertThat(StopVerdict.inTurn(two, List.of(2), Set.of(3), lags).refusals())
                .hasSize(1);
    }

    @Test
    void itsTurnMendsNoDisk() {
        List<RunningQuorum> all = running("majority", 1, 2, 3);
        lags.look(all.get(0), 9, Map.of(1, 0L, 2, 0L, 3, 0L), Set.of(3));

        assertThat(StopVerdict.inTurn(all, List.of(3), Set.of(), lags).refusals())
                .isEmpty();
        assertThat(StopVerdict.inTurn(all, ORDER, Set.of(), lags).refusals())
                .hasSize(2)
                .allMatch(refusal -> refusal.endsWith("or full: [3]"));
    }
}
