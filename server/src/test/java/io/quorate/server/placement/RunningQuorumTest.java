package io.quorate.server.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RunningQuorumTest {

    @Test
    void aLeavingReplicaThatHasFailedIsStillAVoter() {
        NamespaceStatus.Builder shop = NamespaceStatus.newBuilder();
        shop.getEntryBuilder().addLeaving(1);
        ReplicaStatus.Builder leaving =
                shop.addReplicasBuilder().setNode(1).setUp(true).setCourse(ReplicaStatus.Course.LEAVING);
        leaving.getStateBuilder().setEngine("raft");
        assertThat(RunningQuorum.of(shop.build()).voters()).isEmpty();

        leaving.getStateBuilder().setProblem("its store is damaged");
        assertThat(RunningQuorum.of(shop.build()).voters()).containsExactly(1);
        assertThat(RunningQuorum.of(shop.build()).running()).isEmpty();
    }

    @Test
    void theRuleIsThatOfTheFurthestReplica() {
        NamespaceStatus.Builder shop = NamespaceStatus.newBuilder();
        for (int node = 1; node <= 3; node++) {
            shop.addReplicasBuilder()
                    .setNode(node)
                    .setUp(true)
                    .getStateBuilder()
                    .setVotes(true);
        }
        assertThat(RunningQuorum.of(shop.build()).needs(Set.of(1))).isFalse();

        shop.getReplicasBuilder(0).getStateBuilder().setQuorum("majority").setApplied(1);
        shop.getReplicasBuilder(1).getStateBuilder().setQuorum("simple:3,1").setApplied(2);
        assertThat(RunningQuorum.of(shop.build()).needs(Set.of(1))).isTrue();
    }
}
