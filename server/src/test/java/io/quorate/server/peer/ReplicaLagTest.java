package io.quorate.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.server.peer.v1.NodeInfo;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReplicaLagTest {

    private static final NodeId LEADER = NodeId.of(1);
    private static final NodeId SELF = NodeId.of(2);

    private long seconds;
    private long applied = 5;
    private long snapshot;
    private Member.Role role = Member.Role.LEARNER;
    private final ReplicaLag lag = new ReplicaLag(this::status, () -> TimeUnit.SECONDS.toNanos(seconds));

    private EngineStatus status() {
        Membership members =
                Membership.initial(List.of(Member.voter(LEADER, "a:1"), new Member(SELF, "b:1", "", role)));
        return new EngineStatus(
                SELF,
                "raft",
                EngineStatus.Health.RUNNING,
                "learner",
                false,
                Optional.of(LEADER),
                1,
                applied,
                applied,
                snapshot,
                members,
                List.of(),
                Optional.empty());
    }

    /** Whether the leader is needed a second after a report. */
    private boolean needsLeaderAfter(long newApplied, long decided) {
        applied = newApplied;
        report(seconds, decided);
        seconds++;
        return lag.needsLeaderForReads();
    }

    private void report(long second, long decided) {
        seconds = second;
        lag.onReport(NodeInfo.newBuilder().setDecidedAsLeader(decided).build());
    }

    @Test
    void anIdleClusterHasNoLagUntilItsLeaderIsSilent() {
        report(100, 5);
        report(900, 5);
        assertThat(lag.learnerSeconds()).isZero();

        report(970, 0);
        assertThat(lag.learnerSeconds()).isEqualTo(70);
        assertThat(lag.learnerPositions()).isZero();
    }

    @Test
    void aLearnerInContactIsAsOldAsTheLastReportThatItHasReached() {
        report(10, 5);
        report(20, 6);
        report(90, 9);
        assertThat(lag.learnerSeconds()).isEqualTo(80);
        assertThat(lag.learnerPositions()).isEqualTo(4);

        applied = 8;
        assertThat(lag.learnerSeconds()).isEqualTo(70);
        applied = 9;
        assertThat(lag.learnerSeconds()).isZero();
    }

    @Test
    void aVoterHasNoValue() {
        role = Member.Role.VOTER;

        assertThat(lag.learnerSeconds()).isNaN();
        assertThat(lag.learnerPositions()).isNaN();
    }

    @Test
    void readsNeedTheLeaderOnlyWhileAReportedPositionIsOverdue() {
        role = Member.Role.VOTER;
        assertThat(needsLeaderAfter(5, 5)).isFalse();
        report(10, 9);
        assertThat(lag.needsLeaderForReads()).isFalse();

        seconds++;
        assertThat(lag.needsLeaderForReads()).isTrue();
        applied = 9;
        assertThat(lag.needsLeaderForReads()).isFalse();
    }

    @Test
    void aReplicaThatWaitsForASnapshotNeedsTheLeaderHoweverItsGapGrows() {
        assertThat(needsLeaderAfter(5, 100)).isTrue();
        assertThat(needsLeaderAfter(5, 900)).isTrue();

        snapshot = 100;
        assertThat(needsLeaderAfter(100, 1_000)).isTrue();
        assertThat(needsLeaderAfter(400, 1_100)).isTrue();
        assertThat(needsLeaderAfter(410, 1_200)).isFalse();
    }

    @Test
    void aReplicaThatLosesGroundLeavesTheLinkToItsLogUntilItHasMadeThatUp() {
        assertThat(needsLeaderAfter(5, 1_005)).isTrue();
        assertThat(needsLeaderAfter(200, 1_100)).isTrue();

        assertThat(needsLeaderAfter(210, 1_200)).isFalse();
        assertThat(needsLeaderAfter(350, 1_300)).isFalse();
        assertThat(needsLeaderAfter(500, 1_400)).isTrue();
    }

    @Test
    void theGapsOfAnEarlierLagDoNotCount() {
        assertThat(needsLeaderAfter(5, 6)).isTrue();
        assertThat(needsLeaderAfter(50, 900)).isTrue();
    }
}
