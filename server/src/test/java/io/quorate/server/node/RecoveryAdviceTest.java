package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.support.DirectoryLock;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryAdviceTest {

    private static final String SERVE = "quorate serve --config a.toml --node 2";

    @TempDir
    Path directory;

    private NodeConfig config(int members, String... sets) throws IOException {
        StringBuilder toml = new StringBuilder("[server]\ndata_dir = \"data\"\n");
        for (int id = 1; id <= members; id++) {
            toml.append("[[cluster.members]]\nid = ").append(id);
            toml.append("\naddress = \"localhost:").append(100 + id);
            toml.append("\"\nclient_address = \"localhost:").append(200 + id).append("\"\n");
        }
        Path file = Files.writeString(directory.resolve("quorate.toml"), toml);
        Config config = new ConfigReader().read(file, Map.of(), List.of(sets));
        assertThat(config.mistakes()).isEmpty();
        return NodeConfigs.of(config, NodeId.of(Math.min(members, 2)));
    }

    private static ConsensusError.Corrupt damageIn(NodeConfig config, String folder) {
        Path file = config.dataDirectory().resolve(folder).resolve("file");
        return new ConsensusError.Corrupt(file.toString(), 0, "damaged");
    }

    @Test
    void stateComesFromAnotherReplicaAndPromisesComeFromNowhere() throws IOException {
        NodeConfig config = config(3);
        RecoveryAdvice advice = new RecoveryAdvice(config, SERVE, Optional.empty());
        assertThat(advice.of(damageIn(config, "kv")).orElseThrow())
                .endsWith("as the user who owns its data: " + SERVE + " --rebuild");
        assertThat(RecoveryAdvice.withoutConfig(config.dataDirectory(), damageIn(config, "kv")))
                .contains("--rebuild", "as the user who owns its data");
        assertThat(advice.of(new ConsensusError.Diverged(1, Bytes.EMPTY, Bytes.EMPTY))
                        .orElseThrow())
                .endsWith(SERVE + " --rebuild");
        assertThat(advice.of(damageIn(config, "consensus")).orElseThrow())
                .endsWith("quorate cluster replace 2 --endpoints localhost:201,localhost:203");
        assertThat(advice.of(new ConsensusError.StorageFailed("no space"))).isEmpty();
        assertThat(advice.addedTo(damageIn(config, "kv")).message())
                .startsWith("corrupt: ")
                .endsWith("--rebuild");
    }

    @Test
    void commandsThatChangePermissionsQuoteTheFolder() {
        assertThat(RecoveryAdvice.permissionAdvice(Path.of("/srv/my data")))
                .endsWith(" '/srv/my data' && chmod -R u+rwX '/srv/my data'");
    }

    @Test
    void adviceAboutOwnersDoesNotDependOnTheTextOfAnError() throws IOException {
        ConsensusError failure = new ConsensusError.StorageFailed("AccessDeniedException");
        assertThat(new RecoveryAdvice(config(3), SERVE, Optional.empty()).of(failure))
                .isEmpty();
    }

    @Test
    void nodeThatIsAloneNeedsABackup() throws IOException {
        NodeConfig config = config(1);
        assertThat(new RecoveryAdvice(config, SERVE, Optional.empty())
                        .of(damageIn(config, "kv"))
                        .orElseThrow())
                .contains("quorate cluster restore FILE");
    }

    @Test
    void nodeWhoseFolderIsLockedElsewhereRunsAlready() throws IOException {
        NodeConfig config = config(3);
        Path log = Files.createDirectories(config.dataDirectory().resolve(NodeConfig.CONSENSUS_FOLDER));
        RecoveryAdvice advice = new RecoveryAdvice(config, SERVE, Optional.empty());
        ConsensusError failure = new ConsensusError.StorageFailed("any text");

        DirectoryLock own = DirectoryLock.acquire(log);
        assertThat(advice.of(failure)).isEmpty();
        own.close();
        try (FileChannel other = FileChannel.open(log.resolve(DirectoryLock.NAME), StandardOpenOption.WRITE)) {
            other.lock();
            assertThat(advice.of(failure)).contains("node 2 runs already: stop it first");
        }
    }
}
