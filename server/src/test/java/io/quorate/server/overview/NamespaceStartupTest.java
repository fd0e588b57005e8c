package io.quorate.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NamespaceStartupTest {
    private final NamespaceStatus.Builder shop = NamespaceStatus.newBuilder();
    private long seconds;
    private boolean hasLogProblem;
    private final NamespaceStartup startup = new NamespaceStartup(
            NodeId.of(1), () -> List.of(shop.build()), () -> hasLogProblem, () -> TimeUnit.SECONDS.toNanos(seconds));

    @BeforeEach
    void runThreeReplicas() {
        shop.setLeader(2).getEntryBuilder().setName("shop").setReady(true);
        for (int node = 1; node <= 3; node++) {
            shop.addReplicasBuilder()
                    .setNode(node)
                    .setUp(true)
                    .getStateBuilder()
                    .setVotes(true);
        }
    }

    private ReplicaStatus.Builder own() {
        return shop.getReplicasBuilder(0);
    }

    @Test
    void waitsUntilTheReplicaVotesAndHasCaughtUpButOnlyOnce() {
        assertThat(startup.problem()).isPresent();
        own().setLag(3).getStateBuilder().setApplied(10);
        assertThat(startup.problem()).isPresent();
        own().setLag(50_000).getStateBuilder().setVotes(false).setApplied(13);
        assertThat(startup.problem()).isPresent();
        own().getStateBuilder().setVotes(true);
        assertThat(startup.problem()).isEmpty();
        own().clearLag();
        assertThat(startup.problem()).isEmpty();
    }

    @Test
    void waitsBrieflyForARepair() {
        own().getStateBuilder().setVotes(false).setProblem("its store is damaged");
        seconds = 29;
        assertThat(startup.problem()).isPresent();
        seconds = 30;
        assertThat(startup.problem()).isEmpty();
    }

    @Test
    void doesNotWaitForAReplicaThatNoQuorumCanRepair() {
        own().getStateBuilder().setVotes(false).setProblem("its store is damaged");
        shop.getReplicasBuilder(1).clearState();
        assertThat(startup.problem()).isEmpty();
    }

    @Test
    void waitsForEverForTheLog() {
        seconds = 300;
        assertThat(startup.problem()).isEmpty();
        hasLogProblem = true;
        seconds = 9_000;
        assertThat(startup.problem().orElseThrow()).contains("the log");
        hasLogProblem = false;
        assertThat(startup.problem().orElseThrow()).contains("is starting");
    }

    @Test
    void aReplicaThatItsNodeCannotRunKeepsItUnreadyForEver() {
        seconds = 9_000;
        shop.getReplicasBuilder(1).getStateBuilder().setUnsupported(true);
        assertThat(startup.problem()).isEmpty();

        own().getStateBuilder().setUnsupported(true);
        assertThat(startup.problem().orElseThrow()).contains("cannot run");
    }

    @Test
    void aNodeWithoutReplicasNeedsNoLog() {
        hasLogProblem = true;
        own().setNode(4);
        assertThat(startup.problem()).isEmpty();
    }
}
