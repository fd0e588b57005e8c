package io.quorate.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NamespaceConcernsTest {

    private final NamespaceStatus.Builder shop = NamespaceStatus.newBuilder();
    private long seconds;
    private boolean awaitsUpgrade;
    private boolean hasConcerns;
    private final NamespaceConcerns concerns = new NamespaceConcerns(
            NodeId.of(1),
            () -> List.of(shop.build()),
            () -> false,
            () -> awaitsUpgrade,
            name -> hasConcerns,
            () -> TimeUnit.SECONDS.toNanos(seconds));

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

    @Test
    void aHandOverIsNoConcernButALackOfALeaderIs() {
        shop.setLeader(0);
        assertThat(after(0)).isEmpty();
        assertThat(after(2)).isEmpty();
        assertThat(after(1)).isEqualTo("a namespace cannot serve");
        shop.setLeader(2);
        assertThat(after(1)).isEmpty();
    }

    @Test
    void aLeaderWithoutAQuorumCannotServe() {
        shop.getReplicasBuilder(0).setNode(4).clearState();
        shop.getReplicasBuilder(2).setUp(false);
        after(0);
        assertThat(after(3)).isEqualTo("a namespace cannot serve");
    }

    @Test
    void theLossOfASoleReplicaElsewhereIsReportedAtOnce() {
        shop.setLeader(0).clearReplicas().addReplicasBuilder().setNode(2);
        assertThat(after(0)).isEqualTo("a namespace cannot serve");
        shop.getEntryBuilder().setEnding(true);
        assertThat(after(1)).isEmpty();
    }

    @Test
    void aSingleCopyThatNobodyHasChosenIsReportedUnlessThatWouldHoldUpAnUpgrade() {
        shop.setWhyOneCopy("node 3 is drained");
        assertThat(after(0)).isEqualTo("there is only one copy of a namespace");
        awaitsUpgrade = true;
        assertThat(after(1)).isEmpty();
    }

    @Test
    void anOwnReplicaThatDoesNotRunIsReportedAtOnce() {
        shop.getReplicasBuilder(0).clearState();
        assertThat(after(0)).isEqualTo("node 1 does not run its replica of a namespace");
    }

    @Test
    void theProblemsOfARunningReplicaCountIfTheyLast() {
        shop.getReplicasBuilder(0).getStateBuilder().setProblem("a step has failed");
        assertThat(after(0)).isEmpty();
        assertThat(after(30)).isEqualTo("node 1 has a problem in a namespace");
        shop.getReplicasBuilder(0).getStateBuilder().clearProblem();
        hasConcerns = true;
        assertThat(after(1)).isNotEmpty();
        shop.getReplicasBuilder(0).setNode(4);
        assertThat(after(1)).isEmpty();
    }

    @Test
    void aFullQuotaIsCalledSoWithoutTheNameOfItsNamespace() {
        shop.setBytes(101).getEntryBuilder().setQuotaBytes(100);
        hasConcerns = true;
        after(0);
        assertThat(after(30)).isEqualTo("the quota of a namespace is used up, or nearly");
    }

    private String after(long passed) {
        seconds += passed;
        StatusReply.Builder status = StatusReply.newBuilder();
        concerns.addTo(status);
        return status.getConcernsList().stream()
                .map(concern -> concern.getProblem())
                .collect(Collectors.joining());
    }
}
