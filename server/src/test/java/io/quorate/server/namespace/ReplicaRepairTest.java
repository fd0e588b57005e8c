package io.quorate.server.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.internal.DurableFiles;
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
    @TempDir
    Path directory;

    @Test
    void replacingALostLogKeepsTheOnlyCopy() throws IOException {
        try (Tenants cluster = new Tenants(directory)) {
            cluster.namespaces.create("shop", "paxos", 1, 2, 3);
            cluster.namespaces.create("alone", "raft", 3);
            cluster.put(3, "shop", "s");
            cluster.put(3, "alone", "a");
            cluster.awaitValue(3, "shop", "s");
            Path alone = cluster.folder(3, "alone").path();
            Path log = ReplicaFolder.logOf(cluster.config(3));

            cluster.whileStopped(3, () -> DurableFiles.deleteTree(log));
            cluster.namespaces.replaceLog(3);
            cluster.awaitVoter(3, "shop");
            cluster.awaitValue(3, "shop", "s");
            assertThat(cluster.namespaces.runs(3, "alone")).isFalse();
            assertThat(alone.resolveSibling("set-aside-1/2/kv")).isNotEmptyDirectory();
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
            cluster.whileStopped(3, () -> {
                copy(log, copy);
                overwrite(log, "", "a value to be damaged");
            });
            cluster.put(1, "shop", "later");
            cluster.awaitValue(3, "shop", "later");

            cluster.whileStopped(3, () -> {
                DurableFiles.deleteTree(log);
                copy(copy, log);
            });
            cluster.awaitProblem(3, "shop", log + " is an older copy");
            cluster.namespaces.replaceLog(3);
            cluster.awaitVoter(3, "shop");
            cluster.awaitValue(3, "shop", "later");
        }
    }

    private static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).toList();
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
