package io.quorate.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.ListNamespacesRequest;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.Cli;
import io.quorate.kv.client.KvAdmin;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On five nodes, where the cluster would put two namespaces on different ones. */
@Tag("slow")
class NamespaceComparisonTest {

    @TempDir
    private static Path folder;

    private static TestNodes nodes;
    private static KvAdmin admin;

    @BeforeAll
    static void startCluster() throws IOException {
        nodes = TestNodes.replicated(folder, 5, "server.admin=local", "consensus.engine=raft", "consensus.storage=wal");
        admin = KvAdmin.create(TestNodes.patient(List.of(nodes.address(1))));
        assertThat(quorate("namespace create shop").exit()).isZero();
    }

    @AfterAll
    static void stopCluster() {
        admin.close();
        nodes.close();
    }

    private static Cli quorate(String words) {
        return Cli.run((words + " --timeout=60 --endpoints=" + nodes.address(1)).split(" ", -1));
    }

    private static List<NamespaceStatus> namespaces() {
        return admin.namespaces()
                .list(ListNamespacesRequest.getDefaultInstance())
                .getNamespacesList();
    }

    private static List<NamespaceStatus> scratch() {
        List<NamespaceStatus> all = new ArrayList<>(namespaces());
        all.removeIf(each -> !each.getEntry().getName().startsWith("bench-"));
        return all;
    }

    private static void assertNothingElseIsLeft() {
        assertThat(namespaces()).extracting(each -> each.getEntry().getName()).containsExactly("shop");
        assertThat(quorate("kv list-cf").out()).doesNotContain("bench");
    }

    @Test
    void comparesWithOneLeaderAndKeepsNothing() {
        List<Integer> shop = namespaces().get(0).getEntry().getNodesList();

        Cli bench = quorate("bench server --engines=raft,paxos --operations=put --outstanding=4"
                + " --seconds=0.2 --warm-up=0 --rounds=2");

        assertThat(bench.exit()).as(bench.out() + bench.err()).isZero();
        assertThat(bench.out())
                .containsPattern("capacity +128 B, 4 outstanding ")
                .containsPattern("bytes between nodes +128 B, 4 outstanding ")
                .containsPattern("on the nodes \\[\\d, \\d, \\d], led by node \\d")
                .contains("# quorate cluster switch-engine ");
        assertNothingElseIsLeft();
        assertThat(namespaces().get(0).getEntry().getNodesList()).isEqualTo(shop);
    }

    @Test
    void usesTheSameNodesAndCleansUpAfterAnInterrupt() throws Exception {
        FutureTask<Cli> run = new FutureTask<>(() -> quorate(
                "bench server --engines=raft,paxos --operations=put --outstanding=1" + " --seconds=600 --warm-up=0"));
        Thread thread = new Thread(run, "interrupted");
        thread.start();
        TestNodes.await(() -> run.isDone() || scratch().stream().anyMatch(each -> each.getBytes() > 10_000));
        List<NamespaceStatus> both = scratch();
        thread.interrupt();

        assertThat(run.get().err()).contains("bench: interrupted");
        assertThat(both).extracting(NamespaceStatus::getEngine).containsExactly("raft", "paxos");
        assertThat(both.get(1).getEntry().getNodesList())
                .isEqualTo(both.get(0).getEntry().getNodesList());
        assertNothingElseIsLeft();
    }

    @Test
    void aWrongEngineIsRefusedBeforeAnythingIsCreated() {
        Cli bench = quorate("bench server --engines=raft,zab");

        assertThat(bench.exit()).isEqualTo(2);
        assertThat(bench.err()).contains("unknown engine 'zab'").doesNotContain("creates");
    }
}
