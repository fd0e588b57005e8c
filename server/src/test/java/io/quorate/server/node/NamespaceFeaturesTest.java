package io.quorate.server.node;

import static io.quorate.server.node.TestNodes.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.CreateNamespaceRequest;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.peer.Features;
import io.quorate.server.placement.NamespaceEdits;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A namespace on some of the nodes, while the nodes differ in the versions of a program. */
@Tag("slow")
class NamespaceFeaturesTest {

    private static final String NAME = "edition";
    private static final TestedNamespace SHOP = new TestedNamespace("shop");

    @TempDir
    Path directory;

    /** Replies with its version. */
    public static class First implements KvProgram {
        @Override
        public String name() {
            return NAME;
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            return Bytes.utf8("version " + version());
        }
    }

    public static final class Second extends First {
        @Override
        public int version() {
            return 2;
        }

        @Override
        public List<KvProgram> earlierVersions() {
            return List.of(new First());
        }

        @Override
        public boolean preventsDowngrade() {
            return true;
        }
    }

    private TestNodes upgraded(int count, String store) throws Exception {
        String[] sets = {"consensus.engine=raft", "consensus.storage=wal", "kv.store=" + store};
        return ProgramsTest.withProgram(directory, Second.class, () -> TestNodes.replicated(directory, count, sets));
    }

    /** Returns once the other nodes know which versions it has. */
    private void restart(TestNodes nodes, int id, Class<? extends KvProgram> program, String... sets) throws Exception {
        nodes.stop(id);
        ProgramsTest.withProgram(directory, program, () -> nodes.start(id, sets));
        TestNamespaces namespaces = new TestNamespaces(nodes);
        Optional<Features> own =
                Optional.of(namespaces.replica(id, "default").peers().ownFeatures());
        for (int other : nodes.ids()) {
            await(() -> namespaces
                    .replica(other, "default")
                    .peers()
                    .features(NodeId.of(id))
                    .equals(own));
        }
    }

    private static String call(TestNodes nodes, TestedNamespace namespace) {
        try (KvClient client = namespace.client(nodes.address(2))) {
            return client.now().call(ProgramCall.of(NAME)).toUtf8();
        }
    }

    private static ReplicaState state(TestNodes nodes, int id) {
        return new TestNamespaces(nodes)
                .part(id, ReplicaReports.class)
                .of(NodeId.of(id))
                .getOrDefault(1, ReplicaState.getDefaultInstance());
    }

    private static String whyNotReady(TestNodes nodes, int id) {
        return new TestNamespaces(nodes)
                .replica(id, "default")
                .pages()
                .view()
                .readProblem()
                .toCompletableFuture()
                .join()
                .orElse("");
    }

    @Test
    void aVersionBeginsOnceEveryNodeHasItAndNoneHoldsItBack() throws Exception {
        try (TestNodes nodes = upgraded(4, "memory")) {
            SHOP.create(nodes, 3, "paxos");
            restart(nodes, 4, First.class);
            assertThat(call(nodes, SHOP)).isEqualTo("version 1");

            restart(nodes, 4, Second.class, "kv.allow_downgrade=true");
            assertThat(call(nodes, SHOP)).isEqualTo("version 1");

            restart(nodes, 4, Second.class);
            nodes.stop(4);
            assertThat(call(nodes, SHOP)).isEqualTo("version 2");
        }
    }

    @Test
    void aNodeJoinsOnlyOnceItHasTheVersionInUse() throws Exception {
        try (TestNodes nodes = upgraded(4, "memory")) {
            SHOP.create(nodes, 3, "raft");
            await(() -> call(nodes, SHOP).equals("version 2"));
            restart(nodes, 4, First.class);
            await(() -> state(nodes, 2).containsLackingNodes(4));

            // A node of an earlier release enters a move without a check.
            new TestNamespaces(nodes).edit(2, "shop", shop -> NamespaceEdits.replan(shop, List.of(2, 3, 4)));
            await(() -> state(nodes, 4).getProblem().contains("node 4 lacks " + new ProgramId(NAME, 2)));
            assertThat(new TestNamespaces(nodes).runs(4, "shop")).isFalse();
            assertThat(call(nodes, SHOP)).isEqualTo("version 2");

            restart(nodes, 4, Second.class);
            await(() -> state(nodes, 4).getVotes());
        }
    }

    @Test
    void aRestoreIsRefusedIfANodeLacksTheVersionOfItsData() throws Exception {
        try (TestNodes nodes = upgraded(3, "memory")) {
            SHOP.create(nodes, 1, "raft");
            restart(nodes, 2, First.class);
            await(() -> nodes.leader() != 0);

            await(() -> restore(nodes).contains("but node 2 lacks"));
        }
    }

    @Test
    void aWayBackThatHasEndedHoldsUpNoRestoreOfAVersionInUse() throws Exception {
        try (TestNodes nodes = upgraded(3, "memory")) {
            SHOP.create(nodes, 3, "raft");
            await(() -> call(nodes, SHOP).equals("version 2"));
            restart(nodes, 3, Second.class, "kv.allow_downgrade=true");
            await(() -> state(nodes, 1).containsPrograms(NAME));

            await(() -> restore(nodes).isEmpty());
        }
    }

    /** The failure of creating a namespace whose data need version 2. */
    private static String restore(TestNodes nodes) {
        CreateNamespaceRequest.Builder request =
                CreateNamespaceRequest.newBuilder().putPrograms(NAME, 2);
        request.getNamespaceBuilder().setName("copy").setId(7);
        MethodTable calls =
                new TestNamespaces(nodes).replica(1, "default").adminCalls().orElseThrow();
        return calls.call(KvMethod.CREATE_NAMESPACE, request.build())
                .handle((created, failure) -> failure == null ? "" : failure.toString())
                .toCompletableFuture()
                .join();
    }

    /** A store in memory meets the version in the log, and one on disk in its state. */
    @ParameterizedTest
    @CsvSource({
        "shop, memory, cannot run one of its namespaces",
        "shop, rocksdb, cannot run one of its namespaces",
        "default, rocksdb, lacks program 'edition' (version 2)"
    })
    void aNodeThatLacksTheVersionOfItsReplicaIsNotReady(String name, String store, String reason) throws Exception {
        TestedNamespace namespace = new TestedNamespace(name);
        try (TestNodes nodes = upgraded(3, store)) {
            namespace.create(nodes, 3, "raft");
            await(() -> call(nodes, namespace).equals("version 2"));
            await(() -> namespace.replica(nodes, 3).versions().programs().used().values().stream()
                    .anyMatch(use -> use.program().equals(new ProgramId(NAME, 2))));

            restart(nodes, 3, First.class);
            await(() -> whyNotReady(nodes, 3).contains(reason));
            await(() -> whyNotReady(nodes, 2).isEmpty());

            restart(nodes, 3, Second.class);
            await(() -> whyNotReady(nodes, 3).isEmpty());
        }
    }
}
