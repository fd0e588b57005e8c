package io.quorate.cli.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import io.quorate.server.replica.OpenNamespaces;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class NamespaceCommandsTest {

    private static final String[] SETS = {"server.admin=local", "consensus.engine=raft"};

    @TempDir
    private Path directory;

    private TestNodes nodes;
    private String endpoint = "";

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void start(int count, String... sets) throws IOException {
        nodes = TestNodes.replicated(
                directory,
                count,
                Stream.concat(Stream.of(SETS), Stream.of(sets)).toArray(String[]::new));
        endpoint = nodes.address(count);
    }

    private Cli run(String line) {
        return Cli.run((line + " --timeout 90 --endpoints " + endpoint).split(" "));
    }

    private String done(String line) {
        Cli result = run(line);
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        return result.out();
    }

    private void refused(String line, int exit, String because) {
        Cli result = run(line);
        assertThat(result.err()).contains(because);
        assertThat(result.exit()).isEqualTo(exit);
    }

    private Set<String> replicasAt(int node) {
        return new TestNamespaces(nodes).part(node, OpenNamespaces.class).all().keySet();
    }

    @Test
    void aNamespaceIsCreatedChangedMovedAndDeleted() throws IOException {
        start(4);
        assertThat(done("namespace list")).contains("only the namespace default");
        assertThat(done("cluster drain 2")).contains("nothing was changed");
        refused("namespace create Shop", 1, "lower case");
        refused("namespace create shop --engine none", 1, "paxos");
        refused("namespace create shop --set speed=9", 1, "no setting 'speed'");
        refused("namespace create shop --engine paxos --set quorum=simple:2,2", 1, "one voter");
        refused("namespace create shop --replicas 5", 1, "the cluster has 4");
        refused("namespace create shop --quota much", 2, "10GiB");
        assertThat(done("namespace create shop --engine paxos --quota 1GB"))
                .contains("shop, ready", "paxos", "of 1.0 GB");
        refused("namespace create shop", 1, "exists already");
        assertThat(done("namespace create jobs --replicas 1 --json")).contains("\"nodes\":[4]", "\"engine\":\"raft\"");

        refused("cluster remove 2", 1, "quorate cluster drain 2");
        refused("cluster remove 4 --force", 1, "jobs would lose its majority");
        refused("cluster drain 2", 2, "--yes");
        refused("cluster drain 2 3 --yes", 1, "needs 3 nodes");
        assertThat(done("cluster drain 2 --dry-run --json")).contains("\"from\":[2],\"to\":[4]");
        assertThat(replicasAt(2)).contains("shop");
        done("cluster drain 2 --yes");
        assertThat(replicasAt(2)).isEmpty();
        assertThat(done("cluster rebalance")).contains("no replica needs to move");
        assertThat(done("namespace update jobs --replicas 3 --quota 1MiB --json"))
                .contains("\"quotaBytes\":1048576", "\"nodes\":[1,3,4]");
        done("cluster drain 2 --undo --yes");
        assertThat(replicasAt(2)).hasSize(1);

        nodes.stop(2);
        assertThat(done("namespace list --json")).contains("\"up\":false");
        done("cluster drain 2 --yes");
        done("namespace update shop --replicas 1");
        done("cluster remove 2");

        refused("namespace delete shop", 2, "--yes");
        done("namespace delete shop --yes");
        refused("namespace describe shop", 1, "there is no namespace shop");
        assertThat(List.of(1, 3, 4)).allMatch(node -> replicasAt(node).equals(Set.of("jobs")));
    }

    @Test
    void aNodeMayNotStopIfTheQuorumOfANamespaceNeedsEveryVoter() throws IOException {
        start(3);
        new TestNamespaces(nodes).create("shop", "raft", 1, 2, 3);
        TestNodes.await(() -> run("cluster may-stop 2").exit() == 0);

        done("cluster switch-engine paxos --namespace shop --set quorum=simple:3,2");

        TestNodes.await(() -> run("cluster may-stop 2").out().contains("the quorum simple:3,2"));
        done("cluster may-stop 3 2 1 --in-turn");
    }

    @Test
    void aNodeMayStopOrLeaveOnlyIfAllItsNamespacesCanSpareIt() throws IOException {
        start(5);
        new TestNamespaces(nodes).create("shop", "raft", 1, 2, 3);
        new TestNamespaces(nodes).create("jobs", "paxos", 1);
        // The node that is asked hears of each replica by itself, and up to a second later.
        TestNodes.await(() -> run("cluster may-stop 2 4").exit() == 0);
        TestNodes.await(() -> run("cluster may-stop 3 4").exit() == 0);
        assertThat(run("cluster may-stop 3 4 5").out()).contains("default has no quorum");
        assertThat(run("cluster may-stop 3 4 --demoted 5").out()).contains("default has no quorum");
        assertThat(run("cluster may-stop 1 --json").out()).contains("\"mayStop\":false", "jobs has no quorum");
        done("cluster may-stop 5 4 3 2 1 --in-turn");
        refused("cluster may-stop 6", 2, "not a member");

        nodes.stop(1);
        TestNodes.await(() -> run("status").out().contains("a namespace cannot serve"));
        assertThat(run("status").out()).doesNotContain("survives");
        TestNodes.await(() -> run("cluster may-stop 4").exit() == 0);
        assertThat(run("cluster may-stop 2").out()).contains("shop has no quorum");
        assertThat(run("cluster may-stop 5 4 3 2 1 --in-turn").exit()).isEqualTo(1);
        done("cluster may-stop 5 4 3 2 --in-turn --removed 1");
        refused("cluster remove 2 --force", 1, "shop would lose its majority");
    }

    @Test
    void importsAndCopiesFitIntoSmallCommands() throws IOException {
        start(1, "consensus.command_bytes_max=16KiB", "kv.value_bytes_max=4KiB");
        Random random = new Random(1);
        String lines = IntStream.range(100, 300)
                .mapToObj(key -> "{\"key\":\"k%d\",\"value\":\"%x\"}\n".formatted(key, new BigInteger(16_000, random)))
                .collect(Collectors.joining());
        done("kv import " + Files.writeString(directory.resolve("lines"), lines));
        done("namespace create copy --from default");
        assertThat(done("kv export --namespace copy")).hasLineCount(200).isEqualTo(done("kv export"));
    }

    @Test
    void theFirstNamespaceNeedsConsentToEndDowngrades() throws IOException {
        start(1, "kv.allow_downgrade=true");
        refused("namespace create shop", 1, "kv.allow_downgrade");
        assertThat(done("namespace list --json")).contains("\"confirmed\":true");
    }

    @Test
    void aStandaloneNodeHasNone() throws IOException {
        nodes = TestNodes.standaloneForOperators(directory);
        endpoint = nodes.address(1);
        refused("namespace create shop", 1, "standalone");
    }
}
