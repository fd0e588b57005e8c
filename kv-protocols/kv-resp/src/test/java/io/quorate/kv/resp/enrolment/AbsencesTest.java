package io.quorate.kv.resp.enrolment;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Node 1 judges the enrolment 7 of node 2. */
class AbsencesTest {

    private static final RosterView ROSTER = new RosterView(7, Map.of(7L, 2));

    private final Absences absences = new Absences();
    private final StatusReply.Builder status =
            StatusReply.newBuilder().setNode(1).setLeader(1).setDownAfterMillis(5_000);
    private final MemberStatus.Builder member =
            status.addMembersBuilder().setNode(2).setClientAddress("two:6379").setSinceContactMillis(10);
    private final LinkStatus.Builder link = status.addLinksBuilder().setNode(2).setConnects(1);

    private List<Long> check() {
        return absences.find(ROSTER, status::build);
    }

    private List<Long> checkTwice() {
        assertThat(check()).isEmpty();
        return check();
    }

    @Test
    void aSilentMemberIsAbsentOnlyIfItStaysSo() {
        member.setSinceContactMillis(3_000);
        check();
        member.setSinceContactMillis(10);
        assertThat(checkTwice()).isEmpty();

        member.setSinceContactMillis(3_000);
        assertThat(checkTwice()).containsExactly(7L);
    }

    @Test
    void aRemovedNodeIsAbsent() {
        member.setNode(3);
        assertThat(checkTwice()).containsExactly(7L);
    }

    @Test
    void aFollowerJudgesOnlyForALeaderThatMayHaveNoFrontEnd() {
        link.setLostMillis(10);
        MemberStatus.Builder leader =
                status.setLeader(3).addMembersBuilder().setNode(3).setClientAddress("three:6379");
        assertThat(checkTwice()).isEmpty();

        leader.clearClientAddress();
        assertThat(checkTwice()).containsExactly(7L);
    }

    @Test
    void aMemberWithoutAnAddressIsAbsentOnlyAfterANewConnection() {
        member.clearClientAddress();
        absences.find(new RosterView(0, Map.of()), status::build);
        assertThat(checkTwice()).isEmpty();

        link.setConnects(2);
        assertThat(checkTwice()).containsExactly(7L);
    }
}
