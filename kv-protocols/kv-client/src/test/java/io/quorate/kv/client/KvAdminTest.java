package io.quorate.kv.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.ScriptedMembers.Fate;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A change of members is retried, and never undoes another. */
@Timeout(60)
class KvAdminTest {

    private final ScriptedNode node = new ScriptedNode("admin-test:1", sink -> {});
    private final KvAdmin admin =
            KvAdmin.create(new KvClientConfig(List.of(node.address()), Duration.ofSeconds(30), true, "scripted"));

    @AfterEach
    void close() {
        admin.close();
        node.close();
    }

    private ClusterMembers removeThree(OptionalLong ifVersion, Fate... fates) {
        node.members.fates.addAll(List.of(fates));
        return admin.remove(NodeId.of(3), ifVersion);
    }

    @Test
    void aLostRequestIsSentAgain() {
        removeThree(OptionalLong.empty(), Fate.REQUEST_LOST);
        assertThat(node.members.nodes()).containsExactly(1, 2);
    }

    @Test
    void aChangeWhoseAnswerIsLostIsFoundDone() {
        ClusterMembers after = removeThree(OptionalLong.of(0), Fate.ANSWER_LOST);
        assertThat(after.membership().version()).isEqualTo(1);
        assertThat(node.members.requests()).isEqualTo(1);
    }

    @Test
    void aRetryKeepsTheChangeOfAnotherOperator() {
        removeThree(OptionalLong.empty(), Fate.OVERTAKEN);
        assertThat(node.members.nodes()).containsExactly(1, 2, 9);
    }

    @Test
    void aChangeForOneVersionIsNotRetriedAtAnother() {
        assertThatThrownBy(() -> removeThree(OptionalLong.of(0), Fate.OVERTAKEN))
                .isInstanceOfSatisfying(
                        KvClientException.class, e -> assertThat(e.code()).isEqualTo(KvErrorCode.STALE_MEMBERSHIP));
        assertThat(node.members.nodes()).containsExactly(1, 2, 3, 9);
    }

    @Test
    void anEndpointThatStaysIsAskedForTheSuccessorOfARemovedLeader() {
        assertThat(removeThree(OptionalLong.empty(), Fate.ANSWERER_LEFT).epoch())
                .isEqualTo(1);
    }

    @Test
    void theOnlyEndpointIsNotAskedForALeaderOnceItHasLeft() {
        node.members.fates.add(Fate.ANSWERER_LEFT);
        ClusterMembers after = admin.remove(NodeId.of(1), OptionalLong.empty());
        assertThat(after.membership().contains(NodeId.of(1))).isFalse();
        assertThat(after.epoch()).isZero();
    }

    @Test
    void aLastingRefusalIsNotRetried() {
        assertThatThrownBy(() -> removeThree(OptionalLong.empty(), Fate.FORBIDDEN))
                .isInstanceOf(KvClientException.class);
        assertThat(node.members.requests()).isEqualTo(1);
    }

    @Test
    void aRefusalAfterALostRequestLeavesTheOutcomeOpen() {
        assertThatThrownBy(() -> removeThree(OptionalLong.empty(), Fate.REQUEST_LOST, Fate.FORBIDDEN))
                .isInstanceOf(OutcomeUnknownException.class);
    }
}
