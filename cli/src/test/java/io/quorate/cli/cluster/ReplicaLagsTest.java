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
        lags.look(SHOP, 100, Map.of(1, 0L, 2, 1L, 3, 50L), Set.of());
        assertThat(lags.behindIn("shop")).containsOnly(2, 3, 4);

        lags.look(SHOP, 90_000, Map.of(1, 0L, 2, 5_000L, 3, 89_901L), Set.of());
        assertThat(lags.behindIn("shop")).containsOnly(3, 4);
    }
}
