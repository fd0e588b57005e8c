package io.quorate.server.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.PlanMovesRequest;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.admin.v1.UpdateNamespaceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The namespace shop begins on node 1, which is the whole cluster. */
class GrowthTest {

    private static final ReplicaState VOTER = ReplicaState.newBuilder()
            .setEngine("raft")
            .setVotes(true)
            .setBytes(1_000)
            .build();

    private final List<NamespaceNode> nodes = new ArrayList<>();
    private final NamespaceCatalog.Builder catalog =
            NamespaceCatalog.newBuilder().setRevision(7);

    @BeforeEach
    void beginAlone() {
        addNodes(1);
        create("shop", 0);
    }

    private void addNodes(int count) {
        for (int i = 0; i < count; i++) {
            NamespaceNode.Builder node =
                    NamespaceNode.newBuilder().setNode(nodes.size() + 1).setUp(true);
            node.getRoomBuilder().setHeapBytes(512 << 20).addEngines("raft").setRecordsChosenReplicas(true);
            nodes.add(node.build());
        }
    }

    private void change(int node, Consumer<NamespaceNode.Builder> change) {
        NamespaceNode.Builder changed = nodes.get(node - 1).toBuilder();
        change.accept(changed);
        nodes.set(node - 1, changed.build());
    }

    private void create(String name, int replicas) {
        int group = catalog.getNamespacesCount() + 1;
        CreateNamespaceRequest.Builder request =
                CreateNamespaceRequest.newBuilder().setReplicas(replicas);
        request.getNamespaceBuilder().setName(name).setId(group).setEngine("raft");
        new NamespaceEdits(nodes).create(catalog, request.build(), 0);
        settle(catalog.getNamespacesBuilder(group - 1));
        change(
                1,
                node -> node.putReplicas(
                        group, VOTER.toBuilder().setLeading(true).build()));
    }

    private static void settle(Namespace.Builder namespace) {
        namespace.setReady(true).setPhase(Namespace.Phase.SETTLED).clearJoining();
    }

    private List<Integer> grown() {
        new Growth(nodes).enter(catalog);
        return catalog.getNamespaces(0).getNodesList();
    }

    private NamespaceStatus status() {
        return Overviews.of(catalog.build(), nodes).getNamespaces(0);
    }

    private void assertStays(String why) {
        assertThat(grown()).containsExactly(1);
        assertThat(status().getWhyOneCopy()).contains(why);
    }

    @Test
    void growsWithTheThirdNodeAndHasOneCopyUntilAnotherVotes() {
        assertThat(status().getWhyOneCopy()).isEmpty();
        addNodes(1);
        assertStays("once the cluster has 3 nodes");
        assertThat(new MovePlans(nodes)
                        .plan(catalog.build(), PlanMovesRequest.getDefaultInstance())
                        .getWarningsList())
                .singleElement()
                .asString()
                .contains("shop has only one copy");

        addNodes(1);
        assertThat(status().getState()).isEqualTo("moving");
        assertThat(grown()).containsExactly(1, 2, 3);
        assertThat(status().getWhyOneCopy()).contains("catch up");
        change(2, node -> node.putReplicas(1, VOTER));
        assertThat(status().getWhyOneCopy()).isEmpty();

        settle(catalog.getNamespacesBuilder(0));
        addNodes(2);
        assertThat(grown()).containsExactly(1, 2, 3);
    }

    @Test
    void aChosenSingleReplicaStaysAndIsNoConcern() {
        create("cache", 1);
        new NamespaceEdits(nodes)
                .update(
                        catalog,
                        UpdateNamespaceRequest.newBuilder()
                                .setName("shop")
                                .setId(1)
                                .setReplicas(1)
                                .build());
        addNodes(2);

        assertThat(new Growth(nodes).isDue(catalog.build())).isFalse();
        assertThat(status().getWhyOneCopy()).isEmpty();
    }

    @Test
    void aNamespaceThatARestoreHasShrunkReturnsToItsChosenSize() {
        catalog.getNamespacesBuilder(0).setChosenReplicas(5);
        addNodes(3);
        assertThat(grown()).hasSize(3);
        settle(catalog.getNamespacesBuilder(0));
        assertThat(grown()).hasSize(3);
        addNodes(1);
        assertThat(grown()).hasSize(5);
    }

    @Test
    void passesOverNodesThatCannotTakeAReplica() {
        addNodes(7);
        catalog.addDrained(3);
        change(4, node -> node.setUp(false));
        change(5, node -> node.getRoomBuilder().setDiskBytes(1_000));
        change(6, node -> node.getRoomBuilder().setDiskFull(true));
        change(7, node -> node.getRoomBuilder().clearEngines());
        change(8, node -> node.getRoomBuilder().getLogBuilder().setProblem("its log is lost"));
        assertStays("node 3 is drained, node 4 is down, node 5 has too little room");
        assertStays("node 7 has no engine 'raft'");

        addNodes(1);
        assertThat(grown()).containsExactly(1, 2, 9);
    }

    @Test
    void namespacesThatGrowTogetherShareTheRoom() {
        create("jobs", 0);
        addNodes(2);
        change(3, node -> node.getRoomBuilder().setDiskBytes(3_000));

        assertThat(grown()).hasSize(3);
        assertThat(catalog.getNamespaces(1).getNodesList()).containsExactly(1);
    }

    @Test
    void waitsForAMemberThatWouldNotRecordAChoice() {
        addNodes(3);
        change(4, node -> node.getRoomBuilder().clearRecordsChosenReplicas());
        assertStays("once all nodes are upgraded");
    }

    @Test
    void aNamespaceWithoutALeaderOrNearItsEndKeepsItsNode() {
        addNodes(2);
        catalog.getNamespacesBuilder(0).setEnding(true);
        assertThat(grown()).containsExactly(1);
        catalog.getNamespacesBuilder(0).clearEnding();
        change(1, NamespaceNode.Builder::clearReplicas);
        assertStays("once it is ready");
    }
}
