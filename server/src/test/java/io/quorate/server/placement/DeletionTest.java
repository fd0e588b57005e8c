package io.quorate.server.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.admin.v1.DeleteNamespaceRequest;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.NodeId;
import io.quorate.server.catalog.Tombstones;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeletionTest {
    private final NamespaceCatalog.Builder catalog = NamespaceCatalog.newBuilder();

    /** @param replicas a letter for each: running, broken or down */
    private List<NamespaceNode> shopOn(String replicas) {
        Namespace.Builder shop = catalog.addNamespacesBuilder()
                .setName("shop")
                .setId(7)
                .setGroup(1)
                .setReady(true)
                .setPhase(Namespace.Phase.SETTLED);
        List<NamespaceNode> nodes = new ArrayList<>();
        for (int id = 1; id <= replicas.length(); id++) {
            char kind = replicas.charAt(id - 1);
            ReplicaState.Builder state = kind == 'b'
                    ? ReplicaState.newBuilder().setProblem("broken")
                    : ReplicaState.newBuilder().setEngine("raft").setVotes(true);
            NamespaceNode.Builder node =
                    NamespaceNode.newBuilder().setNode(id).setUp(kind != 'd').putReplicas(1, state.build());
            shop.addNodes(id);
            nodes.add(node.build());
        }
        return nodes;
    }

    private void delete(List<NamespaceNode> nodes, boolean force) {
        new NamespaceEdits(nodes)
                .delete(
                        catalog,
                        DeleteNamespaceRequest.newBuilder()
                                .setName("shop")
                                .setId(7)
                                .setForce(force)
                                .build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"r", "rrr", "rrd", "rrb", "rrrdd"})
    void aGroupWithAMajorityKeepsItsNameUntilItHasEnded(String replicas) {
        delete(shopOn(replicas), false);

        assertThat(catalog.getNamespaces(0).getEnding()).isTrue();
        assertThat(catalog.getDeletedMap()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"d", "ddr", "dbr", "dddrr"})
    void oneThatMayServeOutOfReachNeedsForce(String replicas) {
        List<NamespaceNode> nodes = shopOn(replicas);
        NamespaceCatalog before = catalog.build();

        assertThatThrownBy(() -> delete(nodes, false)).hasMessageContaining("--force");
        assertThat(catalog.build()).isEqualTo(before);

        delete(nodes, true);
        assertThat(catalog.getNamespacesList()).isEmpty();
        assertThat(Tombstones.wasAbsent(catalog.build(), 1, NodeId.of(1))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"b", "bbr", "bbd"})
    void noFlagIsNeededWhereNoAbsentNodeCanDecide(String replicas) {
        delete(shopOn(replicas), false);

        assertThat(catalog.getDeletedMap()).containsEntry(1, 7L);
        assertThat(Tombstones.wasAbsent(catalog.build(), 1, NodeId.of(1))).isFalse();
    }

    @Test
    void aRestoredClusterDeletesWhatItHasLeftBehind() {
        List<NamespaceNode> nodes = shopOn("ddd");
        catalog.setRestoredGroups(1);

        delete(nodes, false);

        assertThat(catalog.getNamespacesList()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void formerClientsComeByTheNameOrThePort(boolean hasPort) {
        List<NamespaceNode> nodes = shopOn("b");
        if (hasPort) {
            catalog.getNamespacesBuilder(0).putPorts("etcd", 2400);
        }
        assertThat(Tombstones.mayHaveHadClients(catalog.build(), "shop")).isFalse();

        delete(nodes, false);

        assertThat(Tombstones.mayHaveHadClients(catalog.build(), "shop")).isTrue();
        assertThat(Tombstones.mayHaveHadClients(catalog.build(), "jobs")).isEqualTo(hasPort);
    }
}
