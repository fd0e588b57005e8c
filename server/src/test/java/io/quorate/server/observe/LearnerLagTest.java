package io.quorate.server.observe;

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

class LearnerLagTest {

    private static final NodeId LEADER = NodeId.of(1);
    private static final NodeId SELF = NodeId.of(2);

    private long seconds;
    private long applied = 5;
    private Member.Role role = Member.Role.LEARNER;
    private final LearnerLag lag =
            new LearnerLag(this::status, () -> TimeUnit.SECONDS.toNanos(seconds));

    private EngineStatus status() {
        Membership members =
                Membership.initial(
                        List.of(Member.voter(LEADER, "a:1"), new Member(SELF, "b:1", "", role)));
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
                0,
                members,
                List.of(),
                Optional.empty());
    }

    private void report(long second, long decided) {
        seconds = second;
        lag.onReport(NodeInfo.newBuilder().setDecidedAsLeader(decided).build());
    }

    @Test
    void anIdleClusterHasNoLagUntilItsLeaderIsSilent() {
        report(100, 5);
        report(900, 5);
        assertThat(lag.seconds()).isZero();

        report(970, 0);
        assertThat(lag.seconds()).isEqualTo(70);
        assertThat(lag.positions()).isZero();
    }

    @Test
    void aLearnerInContactIsAsOldAsTheLastReportThatItHasReached() {
        report(10, 5);
        report(20, 6);
        report(90, 9);
        assertThat(lag.seconds()).isEqualTo(80);
        assertThat(lag.positions()).isEqualTo(4);

        applied = 8;
        assertThat(lag.seconds()).isEqualTo(70);
        applied = 9;
        assertThat(lag.seconds()).isZero();
    }

    @Test
    void aVoterHasNoValue() {
        role = Member.Role.VOTER;

        assertThat(lag.seconds()).isNaN();
        assertThat(lag.positions()).isNaN();
    }
}
