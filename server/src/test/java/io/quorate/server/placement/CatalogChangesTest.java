package io.quorate.server.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Sets;
import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.DeleteNamespaceRequest;
import io.quorate.admin.v1.MovePlan;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NodeRoom;
import io.quorate.admin.v1.PlanMovesRequest;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.admin.v1.UpdateNamespaceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CatalogChangesTest {

    private final List<NamespaceNode> nodes = new ArrayList<>(
            IntStream.rangeClosed(1, 4).mapToObj(CatalogChangesTest::node).toList());
    private final NamespaceCatalog.Builder catalog =
            NamespaceCatalog.newBuilder().setRevision(7);
    private final NamespaceEdits edits = new NamespaceEdits(nodes);
    private final MovePlans plans = new MovePlans(nodes);

    private static NamespaceNode node(int id) {
        return NamespaceNode.newBuilder()
                .setNode(id)
                .setUp(true)
                .setPortOffset(id - 1)
                .putAddresses("resp", "localhost:" + (6_378 + id))
                .setRoom(NodeRoom.newBuilder()
                        .setHeapBytes(512 << 20)
                        .addEngines("raft")
                        .addPorts(6_378 + id))
                .build();
    }

    private void change(int node, Consumer<NamespaceNode.Builder> change) {
        NamespaceNode.Builder changed = nodes.get(node - 1).toBuilder();
        change.accept(changed);
        nodes.set(node - 1, changed.build());
    }

    private static Namespace.Builder wanted(String name, long id) {
        return Namespace.newBuilder().setName(name).setId(id).setEngine("raft");
    }

    private void create(Namespace.Builder namespace) {
        edits.create(
                catalog,
                CreateNamespaceRequest.newBuilder()
                        .setNamespace(namespace)
                        .setExpectedBytes(100)
                        .build(),
                0);
    }

    private void createReady() {
        create(wanted("shop", 1));
        catalog.getNamespacesBuilder(0).setReady(true).setPhase(Namespace.Phase.SETTLED);
    }

    private void delete(String name, long id) {
        edits.delete(
                catalog,
                DeleteNamespaceRequest.newBuilder().setName(name).setId(id).build());
    }

    private MovePlan drain(int node) {
        return plans.plan(
                catalog.build(), PlanMovesRequest.newBuilder().addDrain(node).build());
    }

    private MovePlan rebalance() {
        return plans.plan(catalog.build(), PlanMovesRequest.getDefaultInstance());
    }

    @Test
    void lateRepetitionsNeitherReviveNorDeleteANamespace() {
        create(wanted("shop", 1));
        create(wanted("shop", 1));
        delete("shop", 1);
        assertThatThrownBy(() -> create(wanted("shop", 1))).hasMessageContaining("deleted since");
        create(wanted("shop", 2));
        delete("shop", 1);
        assertThatThrownBy(() -> delete("shop", 3)).hasMessageContaining("another ID");
        assertThat(catalog.getNamespacesList()).extracting(Namespace::getGroup).containsExactly(2);
    }

    @Test
    void aGroupThatOnlyANodeKnowsIsNotUsedAgain() {
        change(4, node -> node.putReplicas(9, ReplicaState.getDefaultInstance()));
        create(wanted("shop", 1));
        assertThat(catalog.getNamespaces(0).getGroup()).isEqualTo(10);
    }

    @Test
    void portsCollideAtAnyNodeOfAMachine() {
        assertThatThrownBy(() -> create(wanted("shop", 1).putPorts("resp", 6_376)))
                .hasMessageContaining("6379 is taken by node 1");
        create(wanted("shop", 1).putPorts("resp", 7_000));
        assertThatThrownBy(() -> create(wanted("jobs", 2).putPorts("resp", 7_003)))
                .hasMessageContaining("taken by namespace shop");
        assertThatThrownBy(() -> create(wanted("jobs", 2).putPorts("resp", 65_535)))
                .hasMessageContaining("65535");
        assertThatThrownBy(() -> create(wanted("jobs", 2).putPorts("etcd", 8_000)))
                .hasMessageContaining("no node serves");
        create(wanted("jobs", 2).putPorts("resp", 7_004));
    }

    @Test
    void aRefusalSaysWhatEachNodeLacks() {
        change(1, node -> node.setUp(false));
        change(2, node -> node.getRoomBuilder().setDiskFull(true));
        change(3, node -> node.getRoomBuilder().setDiskBytes(199));
        assertThatThrownBy(() -> create(wanted("shop", 1)))
                .hasMessageContaining("node 1 is down, node 2 has a full disk, node 3 has too little room");
    }

    @Test
    void aNamespaceThatIsNotReadyKeepsItsNodes() {
        create(wanted("shop", 1));
        assertThatThrownBy(() -> drain(1)).hasMessageContaining("not ready");
        UpdateNamespaceRequest shrink = UpdateNamespaceRequest.newBuilder()
                .setName("shop")
                .setId(1)
                .setReplicas(1)
                .build();
        assertThatThrownBy(() -> edits.update(catalog, shrink)).hasMessageContaining("not ready");
    }

    @Test
    void noReplicaMovesToANodeThatLacksWhatItsNamespaceUses() {
        createReady();
        NamespaceCatalog read = catalog.build();
        MovePlan plan = drain(1);
        ReplicaState lacking =
                ReplicaState.newBuilder().putLackingNodes(4, "node 4 lacks p").build();
        change(2, node -> node.putReplicas(1, lacking));
        nodes.add(node(5));
        UpdateNamespaceRequest grow = UpdateNamespaceRequest.newBuilder()
                .setName("shop")
                .setId(1)
                .setReplicas(5)
                .build();
        assertThatThrownBy(() -> edits.update(catalog, grow)).hasMessageContaining("node 4 lacks p");
        nodes.remove(4);
        assertThatThrownBy(() -> drain(1)).hasMessageContaining("shop cannot move, since node 4 lacks p");
        assertThatThrownBy(() -> plans.start(catalog, read, plan)).hasMessageContaining("node 4 lacks p");

        change(2, node -> node.setUp(false));
        assertThat(drain(1).getMovesList()).as("the report is outdated").hasSize(1);

        change(
                3,
                node -> node.putReplicas(
                        1, ReplicaState.newBuilder().setEngine("own").build()));
        assertThatThrownBy(() -> drain(1)).hasMessageContaining("node 4 has no engine 'own'");
    }

    @Test
    void aPlanIsEnteredOnceAndOnlyIntoItsOwnCatalog() {
        createReady();
        NamespaceCatalog read = catalog.build();
        MovePlan plan = drain(1);
        NamespaceCatalog later = read.toBuilder().setRevision(8).build();
        assertThatThrownBy(() -> plans.start(later.toBuilder(), later, plan)).hasMessageContaining("plan again");
        assertThatThrownBy(() -> plans.start(read.toBuilder().putLogs(1, 1), read, plan))
                .hasMessageContaining("plan again");
        plans.start(catalog, read, plan);
        NamespaceCatalog stored = catalog.setRevision(9).build();
        plans.start(catalog, stored, plan);
        assertThat(catalog.build()).isEqualTo(stored);
        assertThat(rebalance().getMovesList()).isEmpty();
    }

    @Test
    void aNodeIsNeededUntilItsMoveHasSettledAndItsFilesAreGone() {
        createReady();
        plans.start(catalog, catalog.build(), drain(1));
        assertThatThrownBy(() -> plans.requireUnused(catalog.build(), 4)).hasMessageContaining("drain 4");
        assertThatThrownBy(() -> plans.requireUnused(catalog.build(), 1)).hasMessageContaining("drain 1");
        catalog.getNamespacesBuilder(0).clearLeaving().setPhase(Namespace.Phase.SETTLED);
        change(1, node -> node.putReplicas(1, ReplicaState.getDefaultInstance()));
        assertThatThrownBy(() -> plans.requireUnused(catalog.build(), 1)).hasMessageContaining("drain 1");
        assertThat(Overviews.of(catalog.build(), nodes).getNamespaces(0).getMoving())
                .isTrue();
        change(1, node -> node.setUp(false));
        plans.requireUnused(catalog.build(), 1);
        assertThat(Overviews.of(catalog.build(), nodes).getNamespaces(0).getMoving())
                .isFalse();
    }

    @Test
    void forceDoesNotRemoveTheMajorityOfANamespaceWhileItIsUp() {
        createRunning();
        force(1);
        nodes.remove(2);
        force(4);
        assertThatThrownBy(() -> force(1)).hasMessageContaining("drain 1");
        change(1, node -> node.setUp(false));
        force(1);
    }

    @Test
    void onlyReplicasThatRunCountForARemovalOrADrain() {
        createRunning();
        assertThatThrownBy(() -> plans.requireDispensable(catalog.build(), 1, Set.of(3, 4)))
                .hasMessageContaining("drain 1");
        change(3, node -> node.setUp(false));
        assertThatThrownBy(() -> force(1)).hasMessageContaining("do not run: [3]");
        change(3, node -> node.setUp(true).clearReplicas());
        assertThatThrownBy(() -> force(1)).hasMessageContaining("do not run: [3]");
        force(3);
        assertThat(drain(1).getWarningsList()).isEmpty();
        change(2, NamespaceNode.Builder::clearReplicas);
        assertThat(drain(1).getWarnings(0)).contains("moves only once", "do not run: [2, 3]");
    }

    @Test
    void aMovingReplicaCountsWhileItVotes() {
        createRunning();
        plans.start(catalog, catalog.build(), drain(1));
        run(4, false);
        assertThat(voters()).containsExactly(1, 2, 3);
        run(4, true);
        assertThat(voters()).containsExactly(1, 2, 3, 4);
        run(1, false);
        assertThat(voters()).containsExactly(2, 3, 4);
        run(1, true);
        catalog.getNamespacesBuilder(0).clearLeaving().clearJoining();
        assertThat(voters()).containsExactly(2, 3, 4);
    }

    private Set<Integer> voters() {
        return RunningQuorum.allOf(Overviews.of(catalog.build(), nodes)).get(0).voters();
    }

    private void createRunning() {
        createReady();
        List.of(1, 2, 3).forEach(node -> run(node, true));
    }

    private void run(int id, boolean votes) {
        change(
                id,
                node -> node.putReplicas(
                        1,
                        ReplicaState.newBuilder()
                                .setEngine("raft")
                                .setVotes(votes)
                                .build()));
    }

    private void force(int node) {
        plans.requireDispensable(catalog.build(), node, Sets.difference(Set.of(1, 2, 3, 4), Set.of(node)));
    }

    @Test
    void aDeadTargetAndARemovedNodeAreReplaced() {
        createReady();
        plans.start(catalog, catalog.build(), drain(1));
        nodes.add(node(5));
        change(4, node -> node.setUp(false));
        plans.start(catalog, catalog.build(), rebalance());
        assertThat(catalog.getNamespaces(0).getNodesList()).containsExactly(2, 3, 5);
        assertThat(catalog.getNamespaces(0).getLeavingList()).containsExactly(1, 4);
        nodes.set(1, node(6));
        assertThat(rebalance().getMoves(0).getAfterList()).containsExactly(3, 5, 6);
    }
}
