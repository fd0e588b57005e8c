package io.quorate.cli.cluster;

import static io.quorate.cli.cluster.FolderCluster.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.Heartbeat;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.backup.restore.Coverage;
import io.quorate.backup.store.FolderStore;
import io.quorate.cli.Cli;
import io.quorate.cli.local.Folders;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with the namespaces shop, solo and unused has lost all its disks. */
@Tag("slow")
class WholeClusterRestoreTest {
    @TempDir
    static Path shared;

    private static Instant idle = Instant.EPOCH;
    private static String recipient = "";
    private static long positionBeforeLast;

    @TempDir
    Path directory;

    @BeforeAll
    static void loseACluster() throws IOException {
        recipient = succeeded(Cli.run("cluster", "backup", "keygen", shared + "/key"))
                .out()
                .strip();
        try (FolderCluster old = new FolderCluster(shared.resolve("old"))) {
            backUp(old, shared);
            old.start(1, 2, 3);
            ok(old, "kv put greeting hello");
            ok(old, "namespace create shop --quota 77MiB --history-versions 2000");
            ok(old, "namespace create solo --replicas 1");
            ok(old, "namespace create unused --replicas 1");
            ok(old, "user add alice --role write --namespace shop --save " + shared + "/alice");
            awaitBackups(shared, "old");
            ok(old, "kv put first 1 --namespace shop");

            ok(old, "kv put only 1 --namespace solo");
            awaitBackups(shared, "old");
            positionBeforeLast =
                    ((Number) ok(old, "kv put mistake 1 --json").json().get("version")).longValue() - 1;
            ok(old, "kv put last 1 --namespace shop");
            ok(old, "cluster switch-engine paxos --namespace shop");
            ok(old, "cluster backup " + shared + "/all.backup");
            ok(old, "cluster backup " + shared + "/default.backup --namespace default");
            ok(old, "cluster backup " + shared + "/most.backup --without solo");
            idle = Instant.now().plusMillis(500);
            TestNodes.await(() -> Instant.now().isAfter(idle));
            awaitBackups(shared, "old");
        }
    }

    private static void backUp(FolderCluster cluster, Path parent) throws IOException {
        Files.writeString(
                cluster.folder().config(),
                "[backup]%nfolder = '%s/store'%nrecipients = '%s'%nlog_interval = '50ms'%n"
                        .formatted(parent, recipient),
                StandardOpenOption.APPEND);
    }

    /** Waits until all archives of a cluster reach the present. */
    private static void awaitBackups(Path parent, String cluster) {
        long now = System.currentTimeMillis();
        TestNodes.await(() -> {
            try (FolderStore store = new FolderStore(parent.resolve("store"))) {
                List<ArchiveId> all = ArchiveId.allIn(store).stream()
                        .filter(id -> id.cluster().equals(cluster))
                        .toList();
                for (ArchiveId id : all) {
                    Archive archive = new Archive(store, id);
                    Coverage coverage = Coverage.of(archive, SnapshotSurvey.of(archive));
                    if (Heartbeat.lastOf(archive)
                            .filter(last -> last.timeMillis() > now && coverage.has(last.position()))
                            .isEmpty()) {
                        return false;
                    }
                }
                return all.size() == 4;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @BeforeEach
    void copyTheStore() throws IOException {
        copy(shared.resolve("store"), directory.resolve("store"));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private void removeFromStore(String pattern) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("store"))) {
            files.filter(file -> file.toString().matches(pattern)).toList().forEach(Folders::remove);
        }
    }

    private static Cli ok(FolderCluster cluster, String line) {
        return cluster.ok((line + " --timeout 60").split(" "));
    }

    private FolderCluster next(int nodes) throws IOException {
        return new FolderCluster(directory.resolve("next"), "--nodes=" + nodes);
    }

    private Cli restore(FolderCluster cluster, String options) {
        return Cli.run("cluster restore %s/store --identity %s/key --config %s %s"
                .formatted(directory, shared, cluster.folder().config(), options)
                .split(" "));
    }

    private static String keysOf(FolderCluster cluster, String namespace) {
        TestNodes.await(() -> "ready"
                .equals(ok(cluster, "namespace describe --json " + namespace)
                        .json()
                        .get("state")));
        return ok(cluster, "kv export --namespace " + namespace).out();
    }

    @Test
    void nodesThatAreRestoredOneByOneServeAllAsItWas() throws IOException {
        try (FolderCluster next = next(3)) {
            for (int node = 1; node <= 3; node++) {
                assertThat(succeeded(restore(next, "--node " + node + " --at " + idle))
                                .err())
                        .doesNotContain("lost", "lacks");
            }
            next.start(1, 2, 3);

            assertThat(keysOf(next, "shop")).contains("first", "last");
            assertThat(keysOf(next, "solo")).contains("only");
            assertThat(keysOf(next, "unused")).doesNotContain("only", "first");
            assertThat(ok(next, "namespace describe shop --json").out())
                    .contains(
                            "\"engine\":\"paxos\"",
                            "\"quotaBytes\":" + (77 << 20),
                            "\"historyVersions\":2000",
                            "\"nodes\":[1,2,3]");
            ok(next, "kv get last --token-file " + shared + "/alice");

            List<?> holders =
                    (List<?>) ok(next, "namespace describe solo --json").json().get("nodes");
            assertThat(holders).hasSize(1);
            next.kill(((Number) holders.get(0)).intValue());
            ok(next, "kv put greeting again");
            assertThat(next.run("namespace", "delete", "solo", "--yes", "--timeout", "60")
                            .err())
                    .contains("cannot confirm");
        }
    }

    @Test
    void aPositionOnFewerNodesSurvivesACrashAndARecovery() throws IOException {
        try (FolderCluster next = next(1)) {
            succeeded(restore(next, "--at latest"));
            // The state after a crash just before the log is moved into place.
            Path data = next.config(1).dataDirectory();
            Files.move(data.resolve("consensus"), data.resolve(".restoring"));
            succeeded(restore(next, "--at " + positionBeforeLast));
            next.start(1);

            assertThat(ok(next, "kv export").out()).contains("greeting").doesNotContain("mistake");
            assertThat(keysOf(next, "shop")).contains("first").doesNotContain("last");
            assertThat(keysOf(next, "solo")).contains("only");

            ok(next, "kv put newer 1 --namespace shop");
            next.kill(1);
            Files.createDirectory(next.folder().path().resolve("log"));
            next.ok("cluster", "recover", "--yes", "--timeout", "1");
            next.found(1);
            assertThat(keysOf(next, "shop")).contains("first", "newer");

            next.kill(1);
            Folders.remove(data.resolve(NodeConfig.NAMESPACES_FOLDER));
            Cli partial = next.run("cluster", "recover", "--yes", "--timeout", "1", "--json");
            assertThat(partial.exit()).isOne();
            assertThat(String.valueOf(partial.json().get("leftOut"))).contains("shop");
        }
    }

    @Test
    void aRestoredNamespaceIsCreatedAgainFromTheBackupsOfEitherCluster() throws IOException {
        try (FolderCluster next = next(1)) {
            backUp(next, directory);
            succeeded(restore(next, "--at latest"));
            next.start(1);
            keysOf(next, "shop");
            ok(next, "kv put newer 1 --namespace shop");
            awaitBackups(directory, "next");
            ok(next, "namespace delete shop --yes");

            String from = " --from shop --backups %s/store --identity %s/key --at ".formatted(directory, shared);

            // For the original, that restore was only a trial.
            try (FolderCluster old = new FolderCluster(directory.resolve("old"), "--nodes=1")) {
                old.start(1);
                assertThat(old.run(("namespace create shop --timeout 60" + from + "latest").split(" "))
                                .err())
                        .contains("choose by --of");
            }

            ok(next, "namespace create before" + from + idle);
            assertThat(ok(next, "namespace create shop" + from + "latest").err())
                    .contains("reads those of cluster next");
            assertThat(keysOf(next, "before")).contains("last").doesNotContain("newer");
            assertThat(keysOf(next, "shop")).contains("last", "newer");
        }
    }

    private Cli verify(String cluster) {
        return Cli.run("cluster backup verify %s/store --identity %s/key --of %s --max-age 1d"
                .formatted(directory, shared, cluster)
                .split(" "));
    }

    @Test
    void aLostEndFailsTheVerificationAtOnce() throws IOException {
        succeeded(verify("old"));
        removeFromStore(".*_shop_[^/]*/log");
        Cli verified = verify("old");
        assertThat(verified.exit()).isEqualTo(1);
        assertThat(verified.out()).contains("has lost objects", "1 of 4 namespaces: shop");
    }

    @Test
    void staleBackupsFailTheVerificationAndAreStillFetched() {
        String store = "%s/store --identity %s/key".formatted(directory, shared);
        String verify = "cluster backup verify " + store + " --max-age 1ms";
        Cli stale = Cli.run(verify.split(" "));
        assertThat(stale.exit()).isEqualTo(1);
        assertThat(stale.out())
                .contains("STALE", "no later sign", "4 of 4 namespaces", "--max-age")
                .doesNotContain("intact");
        assertThat(Cli.run((verify + " --json").split(" ")).json())
                .containsEntry("intact", false)
                .containsKey("stale");
        succeeded(Cli.run("cluster backup fetch %s %s/file --at latest"
                .formatted(store, directory)
                .split(" ")));
    }

    @Test
    void aNamespaceThatIsStillRestoringFailsTheVerification() throws IOException {
        try (FolderCluster next = next(1)) {
            backUp(next, directory);
            succeeded(restore(next, "--at latest"));
            Folders.remove(next.config(1).dataDirectory().resolve("namespaces"));
            next.start(1);
            TestNodes.await(() -> verify("next").out().contains("namespace shop"));
        }
        Cli verified = verify("next");
        assertThat(verified.exit()).isEqualTo(1);
        assertThat(verified.out()).contains("keep the backups that it comes from");
    }

    @Test
    void replicasInTheFolderAreNeverTakenForAnInterruptedRestore() throws IOException {
        try (FolderCluster next = next(1)) {
            Path data = next.config(1).dataDirectory();
            Files.createDirectories(data.resolve(".restoring"));
            Path replica = Files.createDirectories(data.resolve("namespaces/1"));
            assertThat(restore(next, "--at latest").err()).contains("is not empty");
            assertThat(replica).exists();
        }
    }

    @Test
    void aLostEndIsToldFromAnIdleTimeAndFromSilence() throws IOException {
        removeFromStore(".*_shop_[^/]*/log");
        try (FolderCluster next = next(1)) {
            Cli lost = restore(next, "--at " + idle);
            assertThat(lost.exit()).isOne();
            assertThat(lost.err()).contains("namespace shop", "and there were later writes");
            assertThat(next.config(1).dataDirectory()).doesNotExist();
            assertThat(fetch("--at " + idle).exit()).isOne();
            assertThat(directory.resolve("fetched")).doesNotExist();
            assertThat(succeeded(fetch("--without shop --at " + idle)).out()).contains("left out: shop");

            assertThat(succeeded(restore(next, "--at latest")).out())
                    .containsPattern("shop reaches .* LACKS")
                    .containsOnlyOnce("later writes");

            next.wipe(1);
            removeFromStore(".*/heartbeats");
            Cli unknown = restore(next, "--at " + idle);
            assertThat(unknown.exit()).isOne();
            assertThat(unknown.err()).contains("do not show whether", "--at latest");
        }
    }

    private Cli fetch(String options) {
        return Cli.run("cluster backup fetch %1$s/store %1$s/fetched --identity %2$s/key %3$s"
                .formatted(directory, shared, options)
                .split(" "));
    }

    private static Cli restoreFile(FolderCluster cluster, Path file, String... options) {
        return Cli.run(Stream.concat(
                        Stream.of(
                                "cluster",
                                "restore",
                                file.toString(),
                                "--config=" + cluster.folder().config()),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private static String verified(Path file) {
        return succeeded(Cli.run("cluster", "backup", "verify", file.toString()))
                .out();
    }

    @Test
    void oneFileBringsBackAllNamespacesAndSoDoesASalvage() throws IOException {
        Path salvaged = directory.resolve("salvaged");
        try (FolderCluster next = next(1)) {
            succeeded(restoreFile(next, shared.resolve("all.backup")));
            next.start(1);
            assertThat(ok(next, "kv export").out()).contains("greeting");
            assertThat(keysOf(next, "shop")).contains("first", "last").doesNotContain("only");
            assertThat(keysOf(next, "solo")).contains("only");
            assertThat(keysOf(next, "unused")).doesNotContain("only", "first");
            assertThat(ok(next, "namespace describe shop --json").out())
                    .contains("\"engine\":\"paxos\"", "\"quotaBytes\":" + (77 << 20));

            next.kill(1);
            String salvage =
                    "cluster salvage %s --yes --config " + next.folder().config();
            succeeded(Cli.run(salvage.formatted(salvaged).split(" ")));
            Folders.remove(next.config(1).dataDirectory().resolve(NodeConfig.NAMESPACES_FOLDER));
            Cli partial =
                    Cli.run(salvage.formatted(directory.resolve("partial")).split(" "));
            assertThat(partial.exit()).isOne();
            assertThat(partial.out()).contains("left out: shop, solo, unused");
        }
        succeeded(fetch("--at " + idle));
        for (Path file : List.of(salvaged, directory.resolve("fetched"))) {
            assertThat(verified(file))
                    .contains("namespace shop", "namespace solo", "namespace unused")
                    .doesNotContain("left out");
        }
    }

    @Test
    void aFileThatLacksANamespaceIsRestoredOnlyOnceTheOperatorChooses() throws IOException {
        Path most = shared.resolve("most.backup");
        assertThat(verified(most)).contains("namespace shop", "left out: solo");
        try (FolderCluster next = next(1)) {
            Cli refused = restoreFile(next, most);
            assertThat(refused.exit()).isOne();
            assertThat(refused.err()).contains("--without solo");
            assertThat(restoreFile(next, shared.resolve("default.backup")).err())
                    .contains("--without shop,solo,unused");
            assertThat(next.config(1).dataDirectory()).doesNotExist();

            assertThat(succeeded(restoreFile(next, most, "--with=solo=" + shared + "/all.backup"))
                            .out())
                    .contains("namespace solo reaches");
        }
    }

    @Test
    void aBackupSkipsANamespaceWithoutDataAndNeedsAnOperatorForAClosedOne() throws IOException {
        Path file = directory.resolve("file");
        try (FolderCluster next = next(1)) {
            succeeded(restoreFile(next, shared.resolve("most.backup"), "--without=solo"));
            next.start(1);
            keysOf(next, "shop");
            keysOf(next, "unused");

            assertThat(ok(next, "cluster backup " + directory + "/open --json").json())
                    .containsEntry("leftOut", List.of("solo"));

            String asBoss = " --namespace shop --token-file " + directory + "/boss";
            ok(next, "user add boss --role admin --namespace shop --save " + directory + "/boss");
            ok(next, "user require-login on" + asBoss);
            Cli failed = next.run("cluster", "backup", file.toString());
            assertThat(failed.exit()).isOne();
            assertThat(failed.err()).contains("requires a login", "token of an operator", "--without shop");
            assertThat(file).doesNotExist();
            assertThat(ok(next, "cluster backup " + directory + "/most --without shop --local --json")
                            .json())
                    .containsEntry("leftOut", List.of("shop", "solo"));

            ok(next, "user require-login off" + asBoss);
            ok(next, "user add ops --role admin --save " + directory + "/ops");
            ok(next, "user require-login on" + asBoss);
            ok(next, "cluster backup " + file + " --token-file " + directory + "/ops");
        }
        assertThat(verified(file)).contains("namespace shop").doesNotContain("left out");
    }

    @Test
    void aClusterThatWasRestoredWithoutAnyNamespaceIsBackedUp() throws IOException {
        Path file = directory.resolve("file");
        try (FolderCluster next = next(1)) {
            succeeded(restoreFile(next, shared.resolve("default.backup"), "--without=shop,solo,unused"));
            next.start(1);
            ok(next, "kv get greeting");
            ok(next, "cluster backup " + file);
        }
        assertThat(verified(file)).doesNotContain("left out");
    }

    @Test
    void aSalvageFailsIfDefaultLagsBehindANamespace() throws IOException {
        try (FolderCluster next = next(1)) {
            Path data = next.config(1).dataDirectory();
            Path early = directory.resolve("early");
            next.start(1);
            ok(next, "kv put greeting hello");
            next.kill(1);
            copy(data, early);
            next.start(1);
            ok(next, "namespace create late");
            ok(next, "kv put first 1 --namespace late");
            next.kill(1);
            Folders.remove(early.resolve(NodeConfig.NAMESPACES_FOLDER));
            Files.move(data.resolve(NodeConfig.NAMESPACES_FOLDER), early.resolve(NodeConfig.NAMESPACES_FOLDER));
            Folders.remove(data);
            Files.move(early, data);

            Cli partial = Cli.run("cluster salvage %s/file --yes --config %s"
                    .formatted(directory, next.folder().config())
                    .split(" "));
            assertThat(partial.out()).contains("left out: late");
            assertThat(partial.exit()).isOne();
        }
    }

    @Test
    void lostBackupsStopARestoreUntilTheOperatorChooses() throws IOException {
        Path file = directory.resolve("shop.backup");
        succeeded(Cli.run("cluster backup fetch %1$s/store %2$s --namespace shop --at latest --identity %1$s/key"
                .formatted(shared, file)
                .split(" ")));
        removeFromStore(".*_(shop|solo)_[^/]*");
        try (FolderCluster next = next(1)) {
            Cli refused = restore(next, "--at latest");
            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.err()).contains("no complete snapshot", "--without shop");
            assertThat(restore(next, "--at latest --without shpo").err()).contains("no further namespace shpo");
            assertThat(next.config(1).dataDirectory()).doesNotExist();

            assertThat(succeeded(restore(next, "--at latest --without solo --with shop=" + file))
                            .err())
                    .contains("lacks: solo.");
            next.start(1);
            assertThat(keysOf(next, "shop")).contains("last");
            ok(next, "namespace delete solo --yes");
            ok(
                    next,
                    "namespace create solo --from solo --at latest --backups %1$s/store --identity %1$s/key"
                            .formatted(shared));
            assertThat(keysOf(next, "solo")).contains("only");
        }
    }
}
