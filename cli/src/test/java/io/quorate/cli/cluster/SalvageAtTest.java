package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code cluster salvage --at} gives the state at a point, or says which states the files have. */
@Tag("slow")
class SalvageAtTest {

    private static final Pattern KEY = Pattern.compile("key-[a-z]");

    @TempDir
    Path directory;

    private int files;

    private record Saved(Path file, long position, Instant time) {
        /** The keys that the file mentions anywhere. */
        List<String> keys() throws IOException {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            return KEY.matcher(text)
                    .results()
                    .map(MatchResult::group)
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource({"raft,paxos", "paxos,raft"})
    void aStaleNodeNeitherEndsTheReplayNorHidesAGap(String first, String second) throws IOException {
        try (FolderCluster cluster = new FolderCluster(directory.resolve("c"), "--engine=" + first)) {
            cluster.start(1, 2, 3);
            long a = put(cluster, "key-a");
            long b = put(cluster, "key-b");
            cluster.awaitApplied();
            cluster.ok("cluster", "snapshot");
            cluster.ok("cluster", "transfer-leader", "1");
            cluster.kill(3);
            long c = put(cluster, "key-c");
            cluster.ok("cluster", "demote", "3");
            long d = put(cluster, "key-d");
            put(cluster, "key-e");
            cluster.kill(1, 2);

            assertThat(salvage(cluster, a).keys()).containsExactly("key-a");
            assertThat(salvage(cluster, d - 1).position()).isEqualTo(d - 1);
            Saved atD = salvage(cluster, d);
            assertThat(atD.keys()).containsExactly("key-a", "key-b", "key-c", "key-d");
            assertThat(salvage(cluster, atD.time()).keys()).isEqualTo(atD.keys());
            assertThat(salvage(cluster, atD.time().minusMillis(1)).keys()).endsWith("key-c");

            assertThat(refusal(cluster, c, "--node=3")).contains("position " + c + " is not in");
            assertThat(refusal(cluster, atD.time(), "--node=3")).contains("they cover position ");
            assertThat(refusal(cluster, "2021-01-01T00:00:00Z")).contains("is not in these files");

            cluster.start(1, 2, 3);
            put(cluster, "key-f");
            cluster.awaitApplied();
            cluster.ok("cluster", "snapshot");
            cluster.kill(3);
            cluster.ok("cluster", "switch-engine", second, "--without", "3");
            long g = put(cluster, "key-g");
            put(cluster, "key-h");
            cluster.awaitApplied();
            // It fails at the node that is down.
            cluster.run("cluster", "snapshot");
            cluster.kill(1, 2);

            assertThat(salvage(cluster, b).keys()).containsExactly("key-a", "key-b");
            // Only node 3 has a state that is old enough, and only the others have the new log.
            assertThat(salvage(cluster, g).keys()).hasSize(7).endsWith("key-g");
        }
    }

    @Test
    void aRestoredClusterGoesBackToAVersionButNotBeforeItsBeginning() throws IOException {
        Saved saved;
        try (FolderCluster old = new FolderCluster(directory.resolve("old"), "--nodes=1")) {
            old.start(1);
            put(old, "key-a");
            long b = put(old, "key-b");
            put(old, "key-c");
            old.kill(1);
            saved = salvage(old, b);
        }
        try (FolderCluster next = new FolderCluster(directory.resolve("next"), "--nodes=1")) {
            FolderCluster.succeeded(Cli.run(
                    "cluster",
                    "restore",
                    saved.file().toString(),
                    "--config",
                    next.folder().config().toString()));
            next.start(1);
            assertThat(next.ok("kv", "range", "a", "z").out()).contains("key-b").doesNotContain("key-c");
            put(next, "key-d");
            long version = put(next, "key-e");
            next.kill(1);

            assertThat(salvage(next, version - 1).keys()).containsExactly("key-a", "key-b", "key-d");
            assertThat(refusal(next, saved.position() - 1))
                    .contains("they cover position %s (%s) to".formatted(saved.position(), saved.time()));
        }
    }

    /** Returns the write's version. No other write has the same millisecond. */
    private static long put(FolderCluster cluster, String key) {
        long version = number(cluster.ok("kv", "put", key, "v", "--json"), "version");
        long later = System.currentTimeMillis() + 20;
        TestNodes.await(() -> System.currentTimeMillis() > later);
        return version;
    }

    private static long number(Cli cli, String field) {
        return ((Number) Objects.requireNonNull(cli.json().get(field))).longValue();
    }

    private Saved salvage(FolderCluster cluster, Object point) {
        Path file = directory.resolve(++files + ".backup");
        Cli done = FolderCluster.succeeded(run(cluster, file, point, "--json"));
        return new Saved(file, number(done, "position"), Instant.ofEpochMilli(number(done, "reachedMillis")));
    }

    private String refusal(FolderCluster cluster, Object point, String... options) {
        Path file = directory.resolve("refused.backup");
        Cli refused = run(cluster, file, point, options);
        assertThat(refused.exit()).isNotZero();
        assertThat(file).doesNotExist();
        return refused.err();
    }

    private static Cli run(FolderCluster cluster, Path file, Object point, String... options) {
        List<String> words = new ArrayList<>(List.of("cluster", "salvage", file.toString(), "--yes"));
        words.addAll(List.of("--config", cluster.folder().config().toString(), "--at=" + point));
        words.addAll(List.of(options));
        return Cli.run(words.toArray(String[]::new));
    }
}
