package io.quorate.server.frontend;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PortSharerTest {
    private static final Membership MEMBERS = new Membership(
            1, List.of(member(1, Member.Role.VOTER), member(2, Member.Role.VOTER), member(3, Member.Role.LEARNER)));

    private static Member member(int id, Member.Role role) {
        return new Member(NodeId.of(id), "node-" + id, "", role);
    }

    @Test
    void onlyVotersOfAReadyNamespaceServeAndOnlyUntilTheirMoveHasSettled() {
        Namespace.Builder entry =
                Namespace.newBuilder().addAllNodes(List.of(2, 3, 4)).setPhase(Namespace.Phase.MOVING);

        assertThat(inService(entry)).isEmpty();
        assertThat(inService(entry.setReady(true))).containsExactly(1, 2);
        assertThat(inService(entry.setPhase(Namespace.Phase.SETTLED))).containsExactly(2);
    }

    @Test
    void aSoleVoterServesOnlyWhileAllOtherNodesAreJoining() {
        Membership alone = new Membership(0, List.of(member(1, Member.Role.VOTER)));
        Namespace.Builder entry =
                Namespace.newBuilder().addAllNodes(List.of(1, 2, 3)).setReady(true);

        assertThat(PortSharer.isInService(entry.build(), NodeId.of(1), alone)).isFalse();
        entry.addAllJoining(List.of(2, 3));
        assertThat(PortSharer.isInService(entry.build(), NodeId.of(1), alone)).isTrue();
    }

    private static List<Integer> inService(Namespace.Builder entry) {
        return Stream.of(1, 2, 3, 4)
                .filter(node -> PortSharer.isInService(entry.build(), NodeId.of(node), MEMBERS))
                .toList();
    }
}
