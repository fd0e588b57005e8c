package io.quorate.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.kv.health.Concern;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.thread.ManualScheduler;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader that decides 100,000 positions a second, with the voter 2 and the learner 3. */
class LaggingMembersTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);

    private final ManualScheduler scheduler = new ManualScheduler(1_000_000);
    private final LaggingMembers lagging = new LaggingMembers(this::status, scheduler);
    private long applyLagSeconds;
    private long voterLagSeconds;
    private long learnerLagSeconds;
    private long voterSilenceMillis;

    @BeforeEach
    void start() {
        lagging.start();
    }

    private long decidedBefore(long seconds) {
        return (scheduler.wallMillis() - 1_000 * seconds) * 100;
    }

    private EngineStatus status() {
        return new EngineStatus(
                ONE,
                "test",
                EngineStatus.Health.RUNNING,
                "leader",
                true,
                Optional.of(ONE),
                1,
                decidedBefore(0),
                decidedBefore(applyLagSeconds),
                0,
                Membership.initial(
                        List.of(
                                Member.voter(ONE, "a"),
                                Member.voter(TWO, "b"),
                                new Member(THREE, "c", "", Member.Role.LEARNER))),
                List.of(
                        new EngineStatus.Peer(
                                TWO, decidedBefore(voterLagSeconds), voterSilenceMillis),
                        new EngineStatus.Peer(THREE, decidedBefore(learnerLagSeconds), 0)),
                Optional.empty());
    }

    private List<String> problemsAfter(long seconds) {
        scheduler.advance(1_000 * seconds);
        StatusReply.Builder status = StatusReply.newBuilder();
        lagging.addTo(status);
        return Concern.allOf(status.build()).stream().map(Concern::problem).toList();
    }

    @Test
    void memberThatIsAlwaysALittleBehindIsNoConcern() {
        voterLagSeconds = 5;
        applyLagSeconds = 5;
        assertThat(problemsAfter(900)).isEmpty();
    }

    @Test
    void voterThatStaysBehindIsReportedUntilItCatchesUp() {
        voterLagSeconds = 60;
        assertThat(problemsAfter(29)).isEmpty();
        for (int i = 0; i < 100; i++) {
            assertThat(problemsAfter(1))
                    .containsExactly("node 2 stays more than 30 s behind the leader");
        }
        voterLagSeconds = 0;
        assertThat(problemsAfter(1)).isEmpty();
    }

    @Test
    void voterThatWasDownGetsTimeToCatchUp() {
        voterLagSeconds = 600;
        voterSilenceMillis = 600_000;
        assertThat(problemsAfter(600)).isEmpty();
        voterSilenceMillis = 0;
        assertThat(problemsAfter(30)).isEmpty();
        assertThat(problemsAfter(1)).hasSize(1);
    }

    @Test
    void learnerGetsMoreTime() {
        learnerLagSeconds = 700;
        assertThat(problemsAfter(599)).isEmpty();
        assertThat(problemsAfter(1))
                .containsExactly("learner 3 stays more than 600 s behind the leader");
    }

    @Test
    void nodeThatAppliesTooSlowlyReportsItself() {
        applyLagSeconds = 60;
        assertThat(problemsAfter(30))
                .containsExactly("node 1 stays more than 30 s behind in applying the log");
    }
}
