package io.quorate.server.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceRestore;
import io.quorate.admin.v1.UploadBackupRequest;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupSource;
import io.quorate.runtime.backup.BackupWriter;
import io.quorate.runtime.backup.StagedFile;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.node.TestNodes;
import io.quorate.server.placement.BackupUploads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class UploadedBackupsTest {
    private static final long ID = 77;

    @TempDir
    Path directory;

    @Test
    void aFounderBeginsOnlyWithTheWholeBackupDespiteRestartsAndDamage() throws IOException {
        try (Tenants cluster = new Tenants(directory)) {
            cluster.namespaces.create("shop", "raft", 3);
            cluster.put(3, "shop", "saved");
            BackupFile backup = backupOf(cluster);
            ByteString bytes = ByteString.copyFrom(Files.readAllBytes(backup.path()));
            cluster.namespaces.change(1, catalog -> catalog.addNamespaces(copyOf(backup, bytes.size())));

            assertThat(upload(cluster, 0, bytes.substring(0, 50))).isEqualTo(50);
            assertThat(upload(cluster, 0, bytes.substring(0, 50))).isEqualTo(50);
            cluster.whileStopped(3, () -> {});
            cluster.awaitProblem(3, "copy", "it has 50 of the " + bytes.size());
            upload(cluster, 50, ByteString.copyFrom(new byte[bytes.size() - 50]));
            cluster.awaitProblem(3, "copy", "it has 0 of the");

            // As after a crash between storing the group and its state.
            upload(cluster, 0, bytes.substring(0, 50));
            cluster.namespaces.part(3, NamespaceHost.class).node().orElseThrow().found(2, "paxos", Map.of());
            cluster.whileStopped(3, () -> {});
            cluster.awaitProblem(3, "copy", "it has 50 of the");
            upload(cluster, 50, bytes.substring(50));

            TestNodes.await(() -> cluster.namespaces
                    .part(1, LocalCatalog.class)
                    .known("copy")
                    .orElseThrow()
                    .getReady());
            cluster.awaitValue(1, "copy", "saved");
            cluster.put(1, "copy", "changed");
            cluster.awaitValue(3, "copy", "changed");
            assertThat(upload(cluster, 0, bytes)).isEqualTo(bytes.size());
            assertThat(ReplicaFolder.groups(cluster.config(3), ".backup")).isEmpty();
        }
    }

    private BackupFile backupOf(Tenants cluster) throws IOException {
        Path file = directory.resolve("shop.backup");
        NodeConfig node = cluster.config(3);
        try (StagedFile staged = new StagedFile(file);
                StateSnapshot state =
                        cluster.namespaces.replica(3, "shop").versions().view()) {
            BackupWriter.save(
                    BackupOrigin.ofServer(node.cluster(), node.self()), "raft", BackupSource.Content.of(state), staged);
        }
        return BackupFile.open(file, done -> {});
    }

    private static Namespace.Builder copyOf(BackupFile backup, long size) {
        return Namespace.newBuilder()
                .setName("copy")
                .setGroup(2)
                .setId(ID)
                .setEngine("paxos")
                .setFounder(3)
                .addAllNodes(List.of(1, 2, 3))
                .setHistoryVersions(100)
                .setHistoryBytes(1 << 20)
                .setRestore(NamespaceRestore.newBuilder()
                        .setSha256(ByteString.copyFrom(backup.hash().asByteBuffer()))
                        .setSize(size));
    }

    /** Goes through a node that is not the founder. */
    private static long upload(Tenants cluster, long offset, ByteString data) {
        UploadBackupRequest request = UploadBackupRequest.newBuilder()
                .setId(ID)
                .setOffset(offset)
                .setData(data)
                .build();
        return cluster.namespaces
                .part(1, BackupUploads.class)
                .upload(request)
                .toCompletableFuture()
                .join()
                .getReceived();
    }
}
