package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeConfigsTest {

    private static final int USUAL = 2 << 20;

    @TempDir
    Path directory;

    /** The largest command of a node with these settings. */
    private int commandBytesMax(String... settings) throws IOException {
        Path file = directory.resolve("quorate.toml");
        Files.writeString(file, "[[cluster.members]]\nid = 1\naddress = \"a:1\"\n");
        Config config = new ConfigReader().read(file, Map.of(), List.of(settings));
        assertThat(config.mistakes()).isEmpty();
        return NodeConfigs.of(config, NodeId.of(1)).kvLimits().commandBytesMax();
    }

    @Test
    void largerCommandsThanEarlierVersionsTakeAreTakenOnRequestAlone() throws IOException {
        assertThat(commandBytesMax()).isEqualTo(USUAL);
        assertThat(commandBytesMax("consensus.command_bytes_max=3MiB")).isEqualTo(3 << 20);
    }

    @Test
    void nodeOnItsOwnTakesTheUsualCommandsWhateverTheLimitOfEngines() throws IOException {
        String alone = "deployment.mode=standalone";
        assertThat(commandBytesMax(alone, "consensus.command_bytes_max=1100KiB"))
                .isEqualTo(USUAL);
        assertThat(commandBytesMax(alone, "consensus.command_bytes_max=3MiB")).isEqualTo(3 << 20);
    }
}
