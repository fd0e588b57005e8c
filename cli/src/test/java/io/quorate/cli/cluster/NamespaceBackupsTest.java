package io.quorate.cli.cluster;

import static io.quorate.cli.cluster.FolderCluster.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.internal.DurableFiles;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.SnapshotName;
import io.quorate.backup.store.FolderStore;
import io.quorate.cli.Cli;
import io.quorate.server.backup.NamespaceArchive;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backups of further namespaces, and the namespaces that begin with them. */
@Tag("slow")
class NamespaceBackupsTest {
    @TempDir
    Path directory;

    private String endpoints = "";
    private String store = "";
    private String key = "";

    private Cli offline(String words) {
        return Cli.run(words.replace("STORE", store)
                .replace("KEY", key)
                .replace("DIR", directory.toString())
                .split(" "));
    }

    private Cli online(String words) {
        return offline(words + " --endpoints " + endpoints + " --timeout 60");
    }

    private long put(String namespace, String name) {
        return ((Number) succeeded(online("kv put " + name + " value --json --namespace " + namespace))
                        .json()
                        .get("version"))
                .longValue();
    }

    private String keysOf(String namespace) {
        return succeeded(online("kv export --namespace " + namespace)).out();
    }

    private List<SnapshotName> snapshotsOfShop() {
        try {
            FolderStore folder = new FolderStore(Path.of(store));
            for (ArchiveId id : ArchiveId.allIn(folder)) {
                if (NamespaceArchive.of(id)
                        .filter(archive -> archive.name().equals("shop"))
                        .isPresent()) {
                    return new Archive(folder, id).snapshots();
                }
            }
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitSnapshot(long position) {
        TestNodes.await(() -> snapshotsOfShop().stream().anyMatch(name -> name.position() >= position));
    }

    @Test
    void aNamespaceIsRestoredBesideItselfAfterItsDeletionAndFromItsFolders() throws IOException {
        store = directory.resolve("backups").toString();
        key = directory.resolve("backup.key").toString();
        String recipient = succeeded(offline("cluster backup keygen KEY")).out().strip();
        try (GrowingCluster cluster = GrowingCluster.start(
                directory,
                "raft",
                "backup.folder=" + store,
                "backup.recipients=" + recipient,
                "backup.log_interval=20ms",
                "backup.interval=1s",
                "storage.wal.segment_bytes=1MiB",
                "consensus.storage=wal",
                "kv.store=rocksdb")) {
            endpoints = cluster.endpoints();
            put("default", "of-default");
            succeeded(online("namespace create shop --history-bytes 1MiB"));
            awaitSnapshot(put("shop", "first"));
            succeeded(online("cluster switch-engine paxos --namespace shop"));
            // These exceed the history, so that a replay with other limits gives another digest.
            for (int i = 0; i < 3; i++) {
                succeeded(online("kv put large " + "x".repeat(400_000) + " --namespace shop"));
            }
            long second = put("shop", "second");
            succeeded(online("namespace update shop --replicas 1"));
            awaitSnapshot(put("shop", "third"));

            succeeded(online("namespace create before --from shop --backups STORE --identity KEY --engine paxos --at "
                    + second));
            assertThat(keysOf("before")).contains("first", "second").doesNotContain("third");
            assertThat(put("before", "later")).isGreaterThan(1L << 44);
            succeeded(online("namespace create twin --from default --replicas 1"));
            assertThat(keysOf("twin")).contains("of-default");
            assertThat(succeeded(online("cluster backup DIR/all.backup")).out())
                    .contains("namespace before", "namespace shop", "namespace twin");
            assertThat(online("namespace create copy --from-file DIR/all.backup")
                            .err())
                    .contains("default, before, shop, twin; choose one by --from");
            succeeded(online("namespace create copy --from-file DIR/all.backup --from shop --replicas 1"));
            assertThat(keysOf("copy")).contains("third").doesNotContain("of-default");
            assertThat(online("namespace create twin --from shop").err()).contains("exists already");

            assertThat(succeeded(offline("cluster backup verify STORE --identity KEY --namespace shop"))
                            .out())
                    .contains("intact")
                    .containsOnlyOnce("restorable from");
            put("shop", "last");
            succeeded(online("namespace delete shop --yes"));
            assertThat(online("namespace create shop --from shop").err()).contains("--at latest --identity FILE");
            succeeded(online(
                    "namespace create shop --from shop --at latest --backups STORE --identity KEY --replicas 1"));
            assertThat(keysOf("shop")).contains("third", "last");
        }

        assertThat(succeeded(offline("cluster backup list STORE")).out())
                .contains("namespace before: ", "namespace shop: ");
        assertThat(succeeded(offline("cluster backup verify STORE --identity KEY --namespace before --max-age 1h"))
                        .out())
                .contains("intact");
        succeeded(
                offline(
                        "cluster salvage DIR/saved.backup --config DIR/node-1.toml --set kv.store=rocksdb --namespace before --node 2 --yes"));
        assertThat(Files.readString(directory.resolve("saved.backup"), StandardCharsets.ISO_8859_1))
                .contains("second", "later");
    }

    private Path archiveOf(String namespace) throws IOException {
        return ArchiveId.allIn(new FolderStore(Path.of(store))).stream()
                .filter(id -> id.history().contains("_" + namespace + "_"))
                .map(id -> Path.of(store, id.toString()))
                .findFirst()
                .orElseThrow();
    }

    private void awaitStatus(String text) {
        TestNodes.await(() -> online("cluster status").out().contains(text));
    }

    @Test
    void oneDamagedNamespaceShowsInTheStatusAndFailsTheVerification() throws IOException {
        store = directory.resolve("backups").toString();
        key = directory.resolve("backup.key").toString();
        String recipient = succeeded(offline("cluster backup keygen KEY")).out().strip();
        try (GrowingCluster cluster = GrowingCluster.start(
                directory,
                "raft",
                "backup.folder=" + store,
                "backup.recipients=" + recipient,
                "backup.log_interval=20ms",
                "backup.interval=1h")) {
            endpoints = cluster.endpoints();
            succeeded(online("namespace create jobs"));
            succeeded(online("namespace create shop --replicas 1"));
            put("shop", "first");
            awaitSnapshot(0);
            awaitStatus("up to date");

            Path log = archiveOf("shop").resolve("log");
            DurableFiles.deleteTree(log);
            Files.createFile(log);
            put("shop", "second");
            awaitStatus("a further namespace fail or lag");
            assertThat(online("cluster status").out()).contains(" behind; last snapshot");
            Files.delete(log);
            awaitStatus("up to date");
        }
        String verify = "cluster backup verify STORE --identity KEY --since latest --max-age 1h";
        assertThat(succeeded(offline(verify)).out()).contains("namespace shop", "namespace jobs", "intact");
        try (Stream<Path> parts = Files.list(archiveOf("shop").resolve("parts"))) {
            for (Path part : parts.toList()) {
                Files.write(part, new byte[(int) Files.size(part)]);
            }
        }
        Cli damaged = offline(verify);
        assertThat(damaged.exit()).isEqualTo(1);
        assertThat(damaged.out())
                .contains("was changed", "1 of 3 namespaces: shop")
                .doesNotContain("intact");
        assertThat(offline(verify + " --json").json().get("intact")).isEqualTo(false);
        assertThat(succeeded(offline(verify + " --namespace default")).out()).contains("verifies each: jobs, shop");

        DurableFiles.deleteTree(archiveOf("shop"));
        assertThat(offline(verify).out()).contains("is missing, so", "1 of 3 namespaces: shop");
    }
}
