package io.quorate.server.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceRestore;
import io.quorate.admin.v1.ReplicaState;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OverviewsTest {

    private static final int GROUP = 7;

    private final Namespace.Builder shop = Namespace.newBuilder()
            .setGroup(GROUP)
            .addAllNodes(List.of(1, 2, 3))
            .setReady(true)
            .setPhase(Namespace.Phase.SETTLED);

    @Test
    void aNamespaceIsReadyOnlyWithALeaderAndAllReplicas() {
        assertThat(stateWithUp(1, 2, 3)).isEqualTo("ready");
        assertThat(stateWithUp(1, 2)).isEqualTo("degraded");
        assertThat(stateWithUp(2, 3)).isEqualTo("no leader");
    }

    @Test
    void replicasThatStillJoinDoNotDegradeIt() {
        shop.addNodes(4).addNodes(5).addJoining(4).addJoining(5).setPhase(Namespace.Phase.MOVING);
        assertThat(stateWithUp(1, 2, 3)).isEqualTo("moving");
        assertThat(stateWithUp(1, 2)).isEqualTo("degraded");
    }

    @Test
    void aNewNamespaceNeedsNoLeaderYet() {
        shop.setReady(false);
        assertThat(stateWithUp()).isEqualTo("starting");
        shop.setRestore(NamespaceRestore.getDefaultInstance());
        assertThat(stateWithUp()).isEqualTo("restoring");
    }

    private String stateWithUp(int... up) {
        NamespaceCatalog catalog =
                NamespaceCatalog.newBuilder().addNamespaces(shop).build();
        return Overviews.of(
                        catalog, IntStream.of(up).mapToObj(OverviewsTest::voter).toList())
                .getNamespaces(0)
                .getState();
    }

    /** Node 1 leads. */
    private static NamespaceNode voter(int id) {
        ReplicaState replica = ReplicaState.newBuilder()
                .setEngine("raft")
                .setVotes(true)
                .setLeading(id == 1)
                .build();
        return NamespaceNode.newBuilder()
                .setNode(id)
                .setUp(true)
                .putReplicas(GROUP, replica)
                .build();
    }
}
