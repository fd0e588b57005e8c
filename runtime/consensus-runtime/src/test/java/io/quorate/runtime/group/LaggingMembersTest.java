package io.quorate.runtime.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Concern;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A leader that decides 100,000 positions a second, with the voter 2 and the learner 3. */
class LaggingMembersTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);

    private long now = 1_000;
    private final LaggingMembers lagging = new LaggingMembers(this::status, () -> TimeUnit.SECONDS.toNanos(now));
    private long idleSeconds;
    private long applyLagSeconds;
    private long voterLagSeconds;
    private long learnerLagSeconds;
    private long voterSilenceMillis;

    private long decidedBefore(long seconds) {
        return (now - idleSeconds - seconds) * 100_000;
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
                Membership.initial(List.of(
                        Member.voter(ONE, "a"),
                        Member.voter(TWO, "b"),
                        new Member(THREE, "c", "", Member.Role.LEARNER))),
                List.of(
                        new EngineStatus.Peer(TWO, decidedBefore(voterLagSeconds), voterSilenceMillis),
                        new EngineStatus.Peer(THREE, decidedBefore(learnerLagSeconds), 0)),
                Optional.empty());
    }

    private List<String> problemsAfter(long seconds) {
        for (long end = now + seconds; now < end; now++) {
            lagging.onEvent(
                    new EngineEvent(EngineEvent.Kind.DECIDED, ONE, 0, 1, decidedBefore(0), Optional.of(ONE), ""));
        }
        return lagging.concerns().stream().map(Concern::problem).toList();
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
            assertThat(problemsAfter(1)).containsExactly("node 2 stays more than 30 s behind the leader");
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
        assertThat(problemsAfter(29)).isEmpty();
        assertThat(problemsAfter(1)).hasSize(1);
    }

    @Test
    void voterThatStaysBehindAnIdleGroupIsReportedAtTheFirstQuestion() {
        voterLagSeconds = 1;
        assertThat(problemsAfter(1)).isEmpty();
        now += 3_600;
        idleSeconds = 3_600;
        assertThat(problemsAfter(0)).containsExactly("node 2 stays more than 30 s behind the leader");
        voterLagSeconds = 0;
        assertThat(problemsAfter(0)).isEmpty();
    }

    @Test
    void learnerThatNeverAdvancesStaysReported() {
        for (int second = 0; second < 2_000; second++) {
            learnerLagSeconds++;
            assertThat(problemsAfter(1)).hasSize(second < 600 ? 0 : 1);
        }
    }

    @Test
    void learnerGetsMoreTime() {
        learnerLagSeconds = 700;
        assertThat(problemsAfter(599)).isEmpty();
        assertThat(problemsAfter(1)).containsExactly("learner 3 stays more than 600 s behind the leader");
    }

    @Test
    void nodeThatAppliesTooSlowlyReportsItself() {
        applyLagSeconds = 60;
        assertThat(problemsAfter(30)).containsExactly("node 1 stays more than 30 s behind in applying the log");
    }
}
