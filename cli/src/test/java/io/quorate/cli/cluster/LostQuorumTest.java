package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ClusterId;
import io.quorate.cli.Cli;
import io.quorate.cli.backup.ServerBackups;
import io.quorate.cli.local.FolderMembers;
import io.quorate.cli.local.Folders;
import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new cluster continues with what the survivors of a lost quorum have. */
@Tag("slow")
class LostQuorumTest {

    @TempDir
    Path directory;

    private FolderCluster cluster(String... options) throws IOException {
        FolderCluster cluster = new FolderCluster(directory.resolve("c"), options);
        // The folder of logs marks a cluster of 'quorate up'.
        Files.createDirectory(cluster.folder().path().resolve("log"));
        cluster.start(1, 2, 3);
        cluster.ok("kv", "put", "before", "1");
        cluster.awaitApplied();
        return cluster;
    }

    private static long put(FolderCluster cluster, String key) {
        return ((Number) cluster.ok("kv", "put", key, "v", "--json").json().get("version")).longValue();
    }

    @ParameterizedTest
    @CsvSource({"raft, --secure", "paxos, --nodes=3"})
    void aRecoveryKeepsTheLogBeyondTheStoreAndKeepsOldNodesOut(String engine, String option) throws IOException {
        try (FolderCluster cluster = cluster("--engine=" + engine, option)) {
            assertThat(cluster.run("cluster", "recover", "--yes").err()).contains("has a quorum");
            cluster.ok("cluster", "transfer-leader", "1");
            cluster.ok("kv", "put", "acknowledged", "2");
            cluster.ok("cluster", "snapshot");
            cluster.ok("kv", "put", "last", "3");
            cluster.awaitApplied();
            cluster.kill(1);
            long lost = 0;
            for (int i = 0; i < 10; i++) {
                lost = put(cluster, "unknown to node 1");
            }
            cluster.kill(2, 3);
            // After a power failure, the store may lack any write that the log holds.
            Folders.remove(cluster.config(1).dataDirectory().resolve("kv"));
            Path data = cluster.config(2).dataDirectory();
            Path oldDisk = Files.move(data, directory.resolve("old-disk"));
            cluster.wipe(3);

            Cli asked = cluster.run("cluster", "recover", "--timeout", "1");
            assertThat(asked.exit()).isEqualTo(2);
            assertThat(asked.err()).contains("only the lost nodes are lost", "add --yes");
            assertThat(cluster.config(1).cluster().name()).isEqualTo("c");

            Cli recovered = cluster.ok("cluster", "recover", "--yes", "--timeout", "1", "--json");
            assertThat(recovered.json()).containsEntry("newCluster", "c-r1");
            cluster.found(2, 3);
            assertThat(cluster.ok("kv", "range", "a", "z").out()).contains("before", "acknowledged", "last");
            assertThat(put(cluster, "new")).isGreaterThan(lost);

            cluster.kill(2);
            cluster.wipe(2);
            Files.move(oldDisk, data);
            assertThatThrownBy(() -> cluster.start(2)).hasMessageContaining("wrong cluster");
        }
    }

    @Test
    void theNewestWritesOfAllSurvivorsAreSavedAcrossAChangeOfEngine() throws IOException {
        try (FolderCluster cluster = cluster()) {
            cluster.kill(1);
            cluster.ok("cluster", "switch-engine", "paxos", "--without", "1");
            cluster.ok("kv", "put", "last", "2");
            cluster.kill(2, 3);
            Folders.remove(cluster.config(2).dataDirectory().resolve("kv"));
            cluster.wipe(3);

            String file = directory.resolve("saved").toString();
            String config = cluster.folder().config().toString();
            assertThat(Cli.run("cluster", "salvage", file, "--config", config).exit())
                    .isEqualTo(2);
            Cli saved =
                    FolderCluster.succeeded(Cli.run("cluster", "salvage", file, "--config", config, "--yes", "--json"));
            assertThat(saved.json()).containsEntry("engine", "paxos");

            try (FolderCluster next = new FolderCluster(directory.resolve("next"), "--nodes=1")) {
                String nextConfig = next.folder().config().toString();
                FolderCluster.succeeded(Cli.run("cluster", "restore", file, "--config", nextConfig));
                next.start(1);
                assertThat(next.ok("kv", "range", "a", "z").out()).contains("before", "last");
            }
        }
    }

    @Test
    void aDamagedSurvivorKeepsItsIntactWritesAgainstTheHistoryOfWipedNodes() throws IOException {
        try (FolderCluster cluster = cluster()) {
            cluster.ok("cluster", "transfer-leader", "1");
            cluster.ok("kv", "put", "intact", "2");
            cluster.ok("kv", "put", "damaged", "precious value");
            cluster.ok("kv", "put", "later", "3");
            cluster.kill(1, 2, 3);
            Path data = cluster.config(1).dataDirectory();
            Folders.remove(data.resolve("kv"));
            damage(data.resolve(NodeConfig.CONSENSUS_FOLDER), "precious value");
            writeAnotherHistory(cluster, 2, 3);

            Cli recovered = cluster.ok("cluster", "recover", "--yes", "--timeout", "1");

            assertThat(recovered.err()).contains("is damaged; it and all later ones are left out");
            cluster.found(2, 3);
            assertThat(cluster.ok("kv", "range", "a", "z").out())
                    .contains("before", "intact")
                    .doesNotContain("damaged", "later", "foreign");
        }
    }

    @Test
    void historiesThatDisownEachOtherNeedAChoice() throws IOException {
        try (FolderCluster cluster = cluster()) {
            cluster.kill(1, 2, 3);
            Path data = cluster.config(1).dataDirectory();
            Path realDisk = Files.move(data, directory.resolve("real-disk"));
            writeAnotherHistory(cluster, 1, 2, 3);
            cluster.wipe(1);
            Files.move(realDisk, data);

            assertThat(cluster.run("cluster", "recover", "--yes", "--timeout", "1")
                            .err())
                    .contains("another history", "--node");

            cluster.ok("cluster", "recover", "--yes", "--timeout", "1", "--node", "1");
            cluster.found(2, 3);
            assertThat(cluster.ok("kv", "range", "a", "z").out())
                    .contains("before")
                    .doesNotContain("foreign");
        }
    }

    private static void writeAnotherHistory(FolderCluster cluster, int... nodes) throws IOException {
        cluster.wipe(2, 3);
        cluster.found(nodes);
        for (int i = 0; i < 5; i++) {
            cluster.ok("kv", "put", "foreign", "2");
        }
        if (nodes.length == 3) {
            cluster.awaitApplied();
        }
        cluster.kill(nodes);
    }

    private static void damage(Path folder, String text) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                String contents = Files.readString(file, StandardCharsets.ISO_8859_1);
                if (contents.contains(text)) {
                    Files.writeString(
                            file, contents.replace(text, "?".repeat(text.length())), StandardCharsets.ISO_8859_1);
                }
            }
        }
    }

    @Test
    void anInterruptedRecoveryGoesOnAndIgnoresTheHistoryOfWipedNodes() throws IOException {
        try (FolderCluster cluster = cluster()) {
            cluster.kill(1, 2, 3);
            writeAnotherHistory(cluster, 2, 3);
            // The state after a crash that follows the renaming.
            ServerBackups.salvage(
                    cluster.folder().recoveryBackup(),
                    List.of(cluster.config(1), cluster.config(2), cluster.config(3)),
                    Optional.empty(),
                    warning -> {});
            new FolderMembers(cluster.folder()).rename(new ClusterId("second"), "raft");
            Cli up = cluster.run("up");
            assertThat(up.exit()).isEqualTo(2);
            assertThat(up.err()).contains("repeat it: quorate cluster recover");

            assertThat(cluster.ok("cluster", "recover").out()).contains("second");
            assertThat(cluster.folder().recoveryBackup()).doesNotExist();
            cluster.found(2, 3);
            assertThat(cluster.ok("kv", "range", "a", "z").out())
                    .contains("before")
                    .doesNotContain("foreign");
        }
    }
}
