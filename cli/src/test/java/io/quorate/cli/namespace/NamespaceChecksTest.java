package io.quorate.cli.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.internal.DurableFiles;
import io.quorate.cli.Cli;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedOperation;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import io.quorate.server.replica.OpenNamespaces;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each check says so if a single further namespace is not in order. */
@Tag("slow")
class NamespaceChecksTest {
    @TempDir
    private Path directory;

    private TestNodes nodes;
    private TestNamespaces namespaces;

    /** The folder of node 1. */
    private Path folder;

    @AfterEach
    void stop() {
        nodes.close();
    }

    /** The namespaces shop and jobs get the groups 1 and 2. */
    private void start(int count, Integer... ofShop) throws IOException {
        nodes = TestNodes.replicated(
                directory,
                count,
                "server.admin=local",
                "consensus.engine=raft",
                "consensus.storage=wal",
                "kv.store=rocksdb");
        namespaces = new TestNamespaces(nodes);
        namespaces.create("shop", "paxos", ofShop);
        namespaces.create("jobs", "raft", 1);
        folder = namespaces.part(1, NodeConfig.class).dataDirectory();
        done(run("kv put k an-order --namespace shop"));
        done(run("kv put k a-job --namespace jobs"));
    }

    private Cli run(String line) {
        return Cli.run((line + " --timeout 60 --endpoints " + nodes.address(1)).split(" "));
    }

    private Cli wal(String line) {
        return Cli.run(Stream.concat(Stream.of(("wal " + line).split(" ")), Stream.of(folder.toString()))
                .toArray(String[]::new));
    }

    private static String done(Cli cli) {
        assertThat(cli.exit()).as(cli.out() + cli.err()).isZero();
        return cli.out();
    }

    private static String failed(Cli cli) {
        assertThat(cli.exit()).as(cli.out() + cli.err()).isEqualTo(1);
        return cli.out();
    }

    @Test
    void digestsSnapshotsAndTopCoverEveryNamespace() throws IOException {
        start(3, 2, 3);
        for (int i = 0; i < 5; i++) {
            done(run("kv get k --namespace shop"));
        }
        TestNodes.await(() -> done(run("top --rows 1")).contains("shop"));
        assertThat(done(run("top --namespace default"))).doesNotContain("shop");
        assertThat(done(run("cluster snapshot --node 2"))).contains("shop").doesNotContain("jobs");
        TestNodes.await(() -> namespaces.replica(2, "shop").status().get().getSnapshotPosition() > 0);
        assertThat(done(run("cluster digest"))).contains("same state (in 3 namespaces)");

        for (int node : List.of(2, 3)) {
            KvStore store = namespaces.replica(node, "shop").store();
            store.apply(List.of(new PositionedOperation(
                    store.appliedPosition() + 1,
                    new KvOperation.Put("default", Bytes.utf8("node"), Bytes.utf8("n" + node)))));
        }
        assertThat(failed(run("cluster digest"))).contains("DIFFER at the same position (in shop)");
        assertThat(run("cluster digest --json").json()).containsEntry("verdict", "different");
        done(run("cluster digest --namespace default"));
        done(run("cluster digest --namespace jobs"));
    }

    @Test
    void aReplicaThatDoesNotRunIsNotTakenForTheOneThatAnswers() throws IOException {
        start(3, 1, 2, 3);
        nodes.stop(1);
        new DivergenceMark(folder.resolve("namespaces/1"))
                .set(new ConsensusError.Diverged(4, Bytes.utf8("own"), Bytes.utf8("most")));
        // After an earlier divergence, it is not rebuilt.
        Files.createDirectory(folder.resolve("namespaces/1-diverged"));
        assertThat(failed(wal("verify"))).contains("shop: its replica does not start");
        nodes.start(1);
        TestNodes.await(() -> run("cluster explain").out().contains("diverged before"));
        TestNodes.await(() -> run("kv get k --namespace shop").exit() == 0);

        for (String command : List.of("cluster digest", "cluster snapshot")) {
            assertThat(failed(run(command))).contains("its replica does not run");
            assertThat(failed(run(command + " --namespace shop"))).contains("its replica does not run");
        }
        assertThat(namespaces.part(1, OpenNamespaces.class).damages(1)).isPositive();
        assertThat(namespaces.part(1, OpenNamespaces.class).damages(2)).isZero();
        assertThat(run("kv health").out()).doesNotStartWith("healthy");
        assertThat(run("status").out()).contains("does not run its replica");
    }

    @Test
    void aCallerWhoMayNotListTheNamespacesIsTold() throws IOException {
        nodes = TestNodes.replicated(directory, 1, "consensus.engine=raft");
        assertThat(done(run("cluster digest"))).contains("same state").doesNotContain("left out");

        new TestNamespaces(nodes).create("shop", "raft", 1);
        assertThat(failed(run("cluster digest")))
                .contains("left out: any other namespaces")
                .doesNotContain("same state");
        assertThat(run("cluster digest --json").json()).containsEntry("verdict", "open");
        done(run("cluster digest --namespace default"));
        assertThat(run("top --json").json()).containsKey("leftOut");
    }

    @Test
    void verifyReadsTheStoreAndTheSnapshotOfEachNamespace() throws IOException {
        start(1, 1);
        done(run("cluster switch-engine raft --namespace shop"));
        done(run("cluster snapshot"));
        nodes.stop(1);
        assertThat(done(wal("verify"))).contains("sound: 3 namespaces");
        assertThat(done(wal("inspect --namespace shop")))
                .contains("engine raft", "snapshot at position")
                .doesNotContain("jobs");
        done(Cli.run("wal", "verify", folder.resolve("namespaces/log").toString()));
        assertThat(wal("verify --namespace none").exit()).isEqualTo(2);

        damage("namespaces/1", ".sst", "an-order");
        assertThat(failed(wal("verify"))).contains("shop: damaged").doesNotContain("sound");
        assertThat(wal("verify --json").json()).containsEntry("sound", false);
        done(wal("verify --namespace jobs"));

        damage("namespaces/log", "snapshot-", "a-job");
        assertThat(failed(wal("verify --namespace jobs"))).contains("damaged", "snapshot-");
        done(wal("verify --namespace default"));
    }

    @Test
    void verifyFindsADamagedLogAndTheGapsThatAStartLeavesOfIt() throws IOException {
        start(1, 1);
        nodes.stop(1);
        damage("namespaces/log", ".wal", "an-order");
        assertThat(failed(wal("verify"))).contains("further namespaces: damaged", ".wal");
        failed(wal("inspect"));

        nodes.start(1);
        TestNodes.await(() -> namespaces.runs(1, "jobs"));
        nodes.stop(1);
        assertThat(failed(wal("verify"))).contains("shop: damaged", "has lost records");
        failed(Cli.run("wal", "verify", folder.resolve("namespaces/log").toString()));
        done(wal("verify --namespace jobs"));
    }

    @Test
    void verifyRefusesAnOlderAnotherOrAMissingLog() throws IOException {
        start(1, 1);
        nodes.stop(1);
        Path identity = folder.resolve("namespaces-log");
        Files.writeString(identity, Files.readString(identity).strip() + "00\n");
        assertThat(failed(wal("verify"))).contains("is an older copy");
        Files.writeString(identity, new UUID(1, 2) + " 1\n");
        assertThat(failed(wal("verify"))).contains("is not the one that this node has used");

        Files.delete(identity);
        done(wal("verify"));
        DurableFiles.deleteTree(folder.resolve("namespaces/log"));
        assertThat(failed(wal("verify"))).contains("is missing");
    }

    /** Changes a text in the files whose names contain {@code name}. */
    private void damage(String within, String name, String text) throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(within))) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(each -> each.getFileName().toString().contains(name))
                    .toList()) {
                Files.writeString(
                        file,
                        Files.readString(file, StandardCharsets.ISO_8859_1).replace(text, "?".repeat(text.length())),
                        StandardCharsets.ISO_8859_1);
            }
        }
    }
}
