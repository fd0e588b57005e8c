package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file for Docker Compose fits a server with all client protocols. */
@Tag("slow")
class ComposeFileTest {

    @Test
    void itsConfigHasNoMistakes(@TempDir Path directory) throws IOException {
        String toml = compose().text("configs", "quorate", "content");
        Path file = Files.writeString(directory.resolve("quorate.toml"), toml);
        Config config = new ConfigReader().read(file, Map.of(), List.of());
        assertThat(config.mistakes()).isEmpty();
        assertThat(config.members()).hasSize(3);
        assertThat(config.members().get(2).httpAddress()).isEqualTo("quorate-3:9400");
    }

    /** The first process of a container cannot be killed from inside. */
    @Test
    void nodesAreNotTheFirstProcessOfTheirContainers() throws IOException {
        assertThat(compose().text("x-node", "init")).isEqualTo("true");
    }

    private static YamlNode compose() throws IOException {
        String yaml = Files.readString(Checkout.root().resolve("deploy/docker/compose.yaml"));
        return YamlNode.documentsOf(yaml).get(0);
    }
}
