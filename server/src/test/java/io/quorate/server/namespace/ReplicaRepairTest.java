package io.quorate.server.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.support.DurableFiles;
import io.quorate.runtime.digest.DivergenceMark;
import io.quorate.server.node.TestNodes;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.replica.OpenNamespaces;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReplicaRepairTest {
    @TempDir Path directory;

    @Test
    void damagedFilesAreRepairedAndTheOnlyCopyIsKept() throws IOException {
        try (Tenants cluster = new Tenants(directory)) {
            cluster.namespaces.create("shop", "paxos", 1, 2, 3);
            cluster.namespaces.create("alone", "raft", 3);
            cluster.put(3, "shop", "a value in a snapshot");
            cluster.put(3, "alone", "a");
            cluster.awaitValue(3, "shop", "a value in a snapshot");
            Path shop = cluster.folder(3, "shop").path();
            Path alone = cluster.folder(3, "alone").path();
            Path log = ReplicaFolder.logOf(cluster.config(3));
            cluster.namespaces.replica(3, "shop").engine().snapshot().toCompletableFuture().join();

            cluster.whileStopped(
                    3,
                    () -> {
                        damage(alone, ".sst");
                        DurableFiles.deleteTree(shop);
                        overwrite(log, "snapshot-", "a value in a snapshot");
                    });
            cluster.awaitValue(3, "alone", "a");
            cluster.awaitValue(3, "shop", "a value in a snapshot");

            cluster.whileStopped(3, () -> DurableFiles.deleteTree(log));
            cluster.namespaces.replaceLog(3);
            cluster.awaitVoter(3, "shop");
            cluster.awaitValue(3, "shop", "a value in a snapshot");
            assertThat(cluster.namespaces.runs(3, "alone")).isFalse();
            assertThat(alone.resolveSibling("set-aside-1/2/kv")).isNotEmptyDirectory();
        }
    }

    @Test
    void theFirstDivergedStateIsKeptAndASecondIsNotRebuilt() throws IOException {
        try (Tenants cluster = new Tenants(directory)) {
            cluster.namespaces.create("shop", "raft", 1, 2, 3);
            cluster.put(1, "shop", "s");
            ReplicaFolder folder = cluster.folder(3, "shop");
            ReplicaTasks.Work diverge =
                    () ->
                            new DivergenceMark(folder.path())
                                    .set(
                                            new ConsensusError.Diverged(
                                                    4, Bytes.utf8("own"), Bytes.utf8("most")));

            cluster.whileStopped(3, diverge);
            cluster.awaitVoter(3, "shop");
            cluster.awaitValue(3, "shop", "s");
            assertThat(folder.evidence().resolve("kv")).isNotEmptyDirectory();

            cluster.whileStopped(3, diverge);
            cluster.awaitProblem(3, "shop", "it has diverged before");
            DurableFiles.deleteTree(folder.evidence());
            cluster.awaitValue(3, "shop", "s");
        }
    }

    @Test
    void aRolledBackLogIsReportedAndADamagedOneIsRepaired() throws IOException {
        try (Tenants cluster = new Tenants(directory)) {
            cluster.namespaces.create("shop", "raft", 1, 2, 3);
            cluster.put(1, "shop", "a value to be damaged");
            cluster.awaitValue(3, "shop", "a value to be damaged");
            Path log = ReplicaFolder.logOf(cluster.config(3));
            Path copy = directory.resolve("copy");
            cluster.whileStopped(
                    3,
                    () -> {
                        copy(log, copy);
                        overwrite(log, "", "a value to be damaged");
                    });
            cluster.put(1, "shop", "later");
            cluster.awaitValue(3, "shop", "later");

            cluster.whileStopped(
                    3,
                    () -> {
                        DurableFiles.deleteTree(log);
                        copy(copy, log);
                    });
            cluster.awaitProblem(3, "shop", log + " is an older copy");
            cluster.namespaces.replaceLog(3);
            cluster.awaitVoter(3, "shop");
            cluster.awaitValue(3, "shop", "later");
        }
    }

    @Test
    void aNodeStopsWhileItsRepairWaitsForPeers() throws IOException {
        try (Tenants cluster = new Tenants(directory)) {
            cluster.namespaces.create("shop", "raft", 2, 3);
            cluster.put(3, "shop", "a value to be damaged");
            Path log = ReplicaFolder.logOf(cluster.config(3));
            cluster.nodes.stop(2);
            cluster.whileStopped(3, () -> overwrite(log, "", "a value to be damaged"));
            TestNodes.await(ReplicaRepairTest::isRepairing);
            cluster.nodes.stop(3);
            assertThat(isRepairing()).isFalse();
        }
    }

    private static boolean isRepairing() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(
                        frame ->
                                frame.getClassName().endsWith(".RepairableGroup")
                                        && frame.getMethodName().equals("await"));
    }

    @Test
    void theScrubFindsDamageInAStoreThatNobodyReads() throws IOException {
        try (Tenants cluster = new Tenants(directory, 1)) {
            cluster.namespaces.create("alone", "raft", 1);
            cluster.put(1, "alone", "a");
            cluster.whileStopped(1, () -> {});
            cluster.awaitValue(1, "alone", "a");
            KvReplica damaged =
                    cluster.namespaces.part(1, OpenNamespaces.class).get("alone").orElseThrow();
            damage(cluster.folder(1, "alone").path(), ".sst");
            TestNodes.await(
                    () ->
                            !damaged.equals(
                                    cluster.namespaces
                                            .part(1, OpenNamespaces.class)
                                            .get("alone")
                                            .orElse(damaged)));
            cluster.awaitValue(1, "alone", "a");
        }
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }

    private static void damage(Path folder, String name) throws IOException {
        List<Path> files =
                filesIn(folder).stream()
                        .filter(file -> file.getFileName().toString().contains(name))
                        .toList();
        assertThat(files).as("among %s", filesIn(folder)).isNotEmpty();
        for (Path file : files) {
            flip(file, Files.size(file) / 2);
        }
    }

    private static void overwrite(Path folder, String name, String text) throws IOException {
        int found = 0;
        for (Path file : filesIn(folder)) {
            int offset = Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(text);
            if (offset >= 0 && file.getFileName().toString().contains(name)) {
                flip(file, offset);
                found++;
            }
        }
        assertThat(found).isPositive();
    }

    private static void flip(Path file, long offset) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(offset);
            int before = open.read();
            open.seek(offset);
            open.write(~before);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path file : filesIn(from)) {
            Path target = to.resolve(from.relativize(file));
            Files.createDirectories(target.getParent());
            Files.copy(file, target);
        }
    }
}
