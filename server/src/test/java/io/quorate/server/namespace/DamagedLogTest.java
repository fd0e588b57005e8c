package io.quorate.server.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DamagedLogTest {
    private static final String DAMAGED = "a value to be damaged";

    @TempDir
    Path directory;

    @Test
    void onlyTheDamagedReplicasWait() throws IOException {
        try (Tenants cluster = new Tenants(directory)) {
            cluster.namespaces.create("shop", "paxos", 2, 3);
            cluster.namespaces.create("alone", "raft", 3);
            cluster.namespaces.create("intact", "raft", 3);
            cluster.put(3, "shop", DAMAGED);
            cluster.put(3, "alone", DAMAGED);
            cluster.put(3, "intact", "before");
            Path log = ReplicaFolder.logOf(cluster.config(3));
            cluster.nodes.stop(2);

            cluster.whileStopped(3, () -> damage(log));

            cluster.awaitValue(3, "intact", "before");
            cluster.put(3, "intact", "after");
            cluster.awaitProblem(3, "shop", "it waits for another replica");
            cluster.awaitProblem(3, "alone", "cluster salvage --namespace alone");

            cluster.whileStopped(3, () -> {});
            cluster.nodes.start(2);

            cluster.awaitValue(3, "shop", DAMAGED);
            cluster.awaitValue(3, "intact", "after");
            assertThat(cluster.namespaces.runs(3, "alone")).isFalse();
            assertThat(cluster.folder(3, "alone").path().resolve("kv")).isNotEmptyDirectory();
        }
    }

    private static void damage(Path log) throws IOException {
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(log, "*.wal")) {
            for (Path segment : segments) {
                String bytes = Files.readString(segment, StandardCharsets.ISO_8859_1);
                Files.writeString(
                        segment, bytes.replace(DAMAGED, DAMAGED.replace('a', 'b')), StandardCharsets.ISO_8859_1);
            }
        }
    }
}
