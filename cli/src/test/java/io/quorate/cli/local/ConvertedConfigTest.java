package io.quorate.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.config.ConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConvertedConfigTest {

    @Test
    void keepsAGivenDefaultAndTheNumberOfTheNode(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("other.toml"), """
                        [consensus]
                        replica_id = 0
                        [consensus.replicas]
                        0 = { host = "localhost", consensus_port = 7001, client_port = 8001 }
                        """);
        ConfigReader reader = new ConfigReader();
        String key = "consensus.command_bytes_max";
        String usual = reader.read(file, Map.of(), List.of()).values().getOrDefault(key, "");
        assertThat(new ConvertedConfig(reader.read(file, Map.of(), List.of(key + "=" + usual)), file).toString())
                .contains("command_bytes_max = ", "--node 100");
    }
}
