package io.quorate.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ClusterId;
import io.quorate.api.FoundingRule;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.node.NodeMessage.Added.Entry;
import io.quorate.runtime.peer.HandDelivered;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** When node 1 may begin the second life of a group with three voters. */
class GroupBootstrapTest {

    private static final List<Member> FOUNDERS = Member.voters("a:1", "b:1", "c:1");
    private static final NodeId SELF = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);

    private final PeerNodes peers = new PeerNodes(
            new ClusterId("test"),
            SELF,
            FOUNDERS,
            new HandDelivered(SELF, new HashMap<>(), (channel, envelope) -> true),
            () -> 0);
    private boolean isUnchallenged = true;

    private GroupBootstrap under(FoundingRule rule) {
        return new GroupBootstrap(
                new StoredReplica(
                        7, new Lineage(5, 2), false, 0, new Founding("toy", Map.of(), FOUNDERS), Map.of(), Map.of()),
                new GroupBootstrap.Policy(rule, () -> isUnchallenged),
                peers);
    }

    private static Entry empty(int life) {
        return new Entry(7, new Lineage(5, life), false);
    }

    private static Entry running(int life) {
        return new Entry(7, new Lineage(5, life), true);
    }

    private void hear(NodeId id, int version) {
        PeerNode peer = peers.get(id);
        peer.onContact();
        peer.onHeartbeat(new NodeMessage.Heartbeat(1, 0, List.of(), List.of()), version, 0);
        peer.onTick(true, 0);
    }

    @Test
    void aVoterWithTheDataOfAnEarlierLifeHoldsTheGroupBack() {
        GroupBootstrap group = under(FoundingRule.DEFAULT);
        group.onAdded(TWO, empty(2));
        group.onAdded(THREE, running(1));
        assertThat(group.isAllowed()).isFalse();

        group.onAdded(THREE, empty(2));
        assertThat(group.isAllowed()).isTrue();
    }

    @Test
    void aVoterThatIsUpCountsWithoutAnAnswerOnlyIfItsReleaseGivesNone() {
        GroupBootstrap group = under(FoundingRule.DEFAULT);
        group.onAdded(TWO, empty(2));
        hear(THREE, NodeMessage.VERSION);
        assertThat(group.isAllowed()).isFalse();

        hear(THREE, 1);
        assertThat(group.isAllowed()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aChallengedNodeBeginsOnlyOnRequest(FoundingRule rule) {
        GroupBootstrap group = under(rule);
        group.onAdded(TWO, empty(2));
        group.onAdded(THREE, empty(2));
        assertThat(group.isAllowed()).isEqualTo(rule != FoundingRule.MANUAL);

        isUnchallenged = false;
        assertThat(group.isAllowed()).isFalse();

        group.request();
        assertThat(group.isAllowed()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aLateFounderFollowsAGroupThatHasBegun(FoundingRule rule) {
        GroupBootstrap group = under(rule);
        assertThat(group.isAllowed()).isEqualTo(rule == FoundingRule.MAJORITY);

        group.onAdded(TWO, running(2));
        assertThat(group.isAllowed()).isTrue();
    }
}
