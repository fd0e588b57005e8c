package io.quorate.cli.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.internal.DurableFiles;
import io.quorate.cli.Cli;
import io.quorate.server.catalog.ReplicaReports;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import io.quorate.server.placement.Overviews;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator's commands when the files of namespaces, or their node, are out of reach. */
@Tag("slow")
class LostFolderTest {
    @TempDir
    private Path directory;

    private TestNodes nodes;
    private TestNamespaces namespaces;
    private NodeConfig third;

    @BeforeEach
    void start() throws IOException {
        nodes = TestNodes.replicated(
                directory, 3, "server.admin=local", "consensus.engine=raft", "consensus.storage=wal");
        namespaces = new TestNamespaces(nodes);
        third = nodes.node(3).config();
        namespaces.create("solo", "raft", 3);
        done("kv put owner alice --namespace solo");
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Cli run(String line, int node) {
        return Cli.run((line + " --timeout 90 --endpoints " + nodes.address(node)).split(" "));
    }

    private String done(String line) {
        Cli result = run(line, 1);
        assertThat(result.exit()).as(result.err()).isZero();
        return result.out();
    }

    private Path folder() {
        return third.dataDirectory().resolve(NodeConfig.NAMESPACES_FOLDER);
    }

    private void awaitProblem(String text) {
        TestNodes.await(() ->
                namespaces.part(3, ReplicaReports.class).ownLog().getProblem().contains(text));
    }

    @Test
    void aMissingFolderMayBePutBackAndOnlyReplaceGivesItUp() throws IOException {
        namespaces.create("shop", "paxos", 1, 2, 3);
        nodes.stop(3);
        Path volume = Files.move(folder(), directory.resolve("volume"));
        // As at the first start after an upgrade.
        Files.delete(third.dataDirectory().resolve("namespaces-log"));
        nodes.start(3);
        awaitProblem("is missing");
        assertThat(folder()).doesNotExist();

        Files.move(volume, folder());
        assertThat(done("kv get owner --namespace solo")).contains("alice");

        nodes.stop(3);
        DurableFiles.deleteTree(folder().resolve("log"));
        nodes.start(3);
        awaitProblem("is missing");
        TestNodes.await(() -> Stream.of(1, 2)
                .allMatch(node -> namespaces
                        .part(node, Overviews.class)
                        .known()
                        .getNodes(2)
                        .getRoom()
                        .getLog()
                        .getLost()));
        Cli asked = run("cluster replace 3", 3);
        assertThat(asked.err()).contains("only copy", ": solo.", "--yes");
        assertThat(folder().resolve("1")).exists();

        Cli replaced = run("cluster replace 3 --yes", 3);
        assertThat(replaced.exit()).as(replaced.err()).isZero();
        assertThat(namespaces.runs(3, "shop")).isTrue();
        assertThat(folder().resolve("set-aside-1/1")).exists();
        done("namespace delete solo --yes");
    }

    @Test
    void aNodeThatHasJoinedAgainDoesNotGiveUpAnOnlyCopyUnasked() throws IOException {
        nodes.stop(3);
        Path volume = Files.move(folder(), directory.resolve("volume"));
        Files.delete(third.dataDirectory().resolve("namespaces-log"));
        Files.delete(third.dataDirectory().resolve("catalog"));
        nodes.start(3);
        awaitProblem("is missing");

        nodes.stop(3);
        Files.move(volume, folder());
        nodes.start(3);

        assertThat(done("kv get owner --namespace solo")).contains("alice");
    }

    @Test
    void aSoleReplicaServesWithoutAPeerOnlyOnAnOperatorsWord() {
        List.of(1, 2, 3).forEach(nodes::stop);
        nodes.start(3);
        awaitProblem("cluster.serve_alone");
        assertThat(namespaces.runs(3, "solo")).isFalse();

        nodes.stop(3);
        nodes.start(3, "cluster.serve_alone=true");

        assertThat(run("kv get owner --namespace solo", 3).out()).contains("alice");
    }

    @Test
    void aReplicaThatHasMissedAForcedDeletionCanBeSalvaged() {
        nodes.stop(3);
        assertThat(run("namespace delete solo --yes", 1).err()).contains("do not answer: 3", "--force");
        done("namespace delete solo --yes --force");

        nodes.start(3);
        TestNodes.await(() -> Files.exists(folder().resolve("1-deleted")));
        nodes.stop(3);
        String file = directory.resolve("solo.backup").toString();
        Cli saved = Cli.run(
                "cluster",
                "salvage",
                file,
                "--yes",
                "--node",
                "3",
                "--namespace",
                "1-deleted",
                "--config",
                directory.resolve("replicated.toml").toString());
        assertThat(saved.exit()).as(saved.err()).isZero();

        done("namespace create solo --replicas 1 --from-file " + file);
        assertThat(done("kv get owner --namespace solo")).contains("alice");
    }
}
