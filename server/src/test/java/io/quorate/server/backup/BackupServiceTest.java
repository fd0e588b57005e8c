package io.quorate.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.backup.archive.Identities;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node shows of its scheduled backups. */
@Tag("slow")
class BackupServiceTest {
    @TempDir
    private Path directory;

    @Test
    void aStoreThatIsAwayDegradesTheNodeButLeavesItReady() throws IOException {
        Path store = Files.createFile(directory.resolve("private-store"));
        try (TestNodes nodes = TestNodes.standalone(directory, "memory")) {
            assertThat(page(nodes, "/status")).contains("\"backup\":null");
            assertThat(page(nodes, "/cluster")).contains("\"backups\":null");
            assertThat(page(nodes, "/metrics"))
                    .contains("quorate_backup_age_seconds NaN", "quorate_backup_interval_seconds NaN");
            nodes.stop(1);
            nodes.start(
                    1,
                    "backup.folder=" + store,
                    "backup.log_interval=10ms",
                    "backup.recipients=" + Identities.generate().recipient());
            try (KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))))) {
                client.now().put("default", Bytes.utf8("k"), Bytes.utf8("v"));

                TestNodes.await(() -> status(client).getConcernsList().stream()
                        .anyMatch(concern -> concern.getKind().equals("backup")));
                assertThat(ClusterVerdict.of(List.of(status(client)), Instant.now())
                                .state())
                        .isEqualTo(ClusterVerdict.State.DEGRADED);
                assertThat(status(client).getBackup().getAgeMillis()).isPositive();
                assertThat(page(nodes, "/status"))
                        .contains("cannot be backed up")
                        .doesNotContain("private-store");
                assertThat(page(nodes, "/health/ready")).startsWith("ready");

                assertThat(page(nodes, "/metrics"))
                        .contains(
                                "quorate_backup_failing 1.0",
                                "quorate_backup_snapshot_age_seconds NaN",
                                "quorate_backup_interval_seconds 21600.0",
                                "quorate_backup_log_interval_seconds 0.01");

                Files.delete(store);
                TestNodes.await(() -> status(client).getBackup().getAgeMillis() == 0);
                assertThat(status(client).getBackup().getPosition()).isPositive();
                assertThat(status(client).getBackup().hasSnapshotAgeMillis()).isTrue();
                assertThat(page(nodes, "/cluster")).contains("\"backups\":{");
                assertThat(page(nodes, "/metrics")).containsPattern("quorate_backup_position [1-9]");
            }
        }
    }

    private static StatusReply status(KvClient client) {
        return client.status(false).join();
    }

    private static String page(TestNodes nodes, String path) throws IOException {
        URI page = URI.create("http://" + nodes.node(1).httpAddress().orElseThrow() + path);
        try (InputStream reply = page.toURL().openStream()) {
            return new String(reply.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
