package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.placement.RunningQuorum;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReplicaLagsTest {

    private static final Set<Integer> ALL = Set.of(1, 2, 3, 4);
    private static final RunningQuorum SHOP = new RunningQuorum("shop", "majority", ALL, ALL);

    @Test
    void aReplicaCountsOnceItHasWhatWasDecidedAtTheFirstLook() {
        ReplicaLags lags = new ReplicaLags();
        assertThat(lags.caughtUp(SHOP, 100, Map.of(1, 0L, 2, 1L, 3, 50L)).running())
                .containsExactly(1);

        lags.clear();
        RunningQuorum later = lags.caughtUp(SHOP, 90_000, Map.of(1, 0L, 2, 5_000L, 3, 89_901L));

        assertThat(later.running()).containsExactly(1, 2);
        assertThat(lags.behind()).hasSize(2).first().asString().contains("node 3", "shop");
    }
}
