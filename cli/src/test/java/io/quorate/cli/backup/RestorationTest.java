package io.quorate.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.cli.Cli;
import io.quorate.cli.local.LocalClusterConfig;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.server.config.Config;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RestorationTest {

    @Test
    void aStagingFolderThatCannotBeRemovedDoesNotFailARestore(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("state.backup");
        try (TestNodes nodes = TestNodes.replicated(directory, 1, "server.admin=local")) {
            Cli saved = Cli.run("cluster", "backup", file.toString(), "--endpoints", nodes.address(nodes.leader()));
            assertThat(saved.exit()).as(saved.err()).isZero();
        }
        Path folder = Files.createDirectory(directory.resolve("kept"));
        LocalClusterConfig cluster = new LocalClusterConfig("kept", "raft", "grpc", "wal", "memory", 1);
        Config config = LocalClusterConfig.read(folder.resolve("quorate.toml"), cluster.toml(folder), List.of());
        NodeConfig node = NodeConfigs.of(config, NodeId.of(1));

        new Restoration(node, RestorePlan.ofDefault(BackupFile.open(file, done -> {})), staging -> {
                    throw new UncheckedIOException(new IOException("in use"));
                })
                .run(done -> {});

        assertThat(node.dataDirectory().resolve(".restoring")).exists();
        assertThat(node.dataDirectory().resolve("consensus")).exists();
        assertThat(Restoration.isUnfinished(node.dataDirectory())).isFalse();
    }
}
