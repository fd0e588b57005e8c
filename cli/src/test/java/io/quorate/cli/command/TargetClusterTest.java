package io.quorate.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.Cli;
import io.quorate.cli.local.ClusterFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TargetClusterTest {

    private static final String ENDPOINTS = "QUORATE_ENDPOINTS";
    private static final String FOLDER = "QUORATE_DIR";

    @TempDir
    Path directory = Path.of("");

    private Path here = Path.of("");
    private Path other = Path.of("");

    @BeforeEach
    void makeTwoClusters() {
        here = init("here", 21_000);
        other = init("other", 22_000);
    }

    private Path init(String name, int port) {
        Path folder = directory.resolve(name);
        String[] command = {"init", folder.toString(), "--client-port=" + port};
        assertThat(Cli.run(command).exit()).isZero();
        return folder;
    }

    private List<String> found(List<String> typed, Path folder, Map<String, String> variables) {
        return TargetCluster.find(typed, folder, "grpc", variables, defaultFolder())
                .endpoints();
    }

    @Test
    void optionsTakePrecedenceOverVariablesAndTheDefaultFolder() {
        Map<String, String> both = Map.of(ENDPOINTS, "b:1,c:1", FOLDER, other.toString());
        assertThatThrownBy(() -> found(List.of(), null, both)).hasMessageContaining("unset one");
        assertThat(found(List.of("a:1"), null, both)).containsExactly("a:1");
        assertThat(found(List.of(), here, both))
                .containsExactly("localhost:21000", "localhost:21001", "localhost:21002");
        assertThat(found(List.of(), null, Map.of(ENDPOINTS, "b:1,c:1"))).containsExactly("b:1", "c:1");
        assertThat(found(List.of(), null, Map.of(FOLDER, other.toString())))
                .containsExactly("localhost:22000", "localhost:22001", "localhost:22002");
        assertThat(found(List.of(), null, Map.of()))
                .containsExactly("localhost:21000", "localhost:21001", "localhost:21002");
        here = directory.resolve("none");
        assertThat(found(List.of(), null, Map.of())).containsExactly("localhost:50051");
    }

    @Test
    void emptyVariableIsAMistakeThatNamesIt() {
        for (String name : List.of(ENDPOINTS, FOLDER)) {
            assertThatThrownBy(() -> found(List.of(), null, Map.of(name, "")))
                    .isInstanceOf(UsageException.class)
                    .hasMessageContaining(name + " is empty");
        }
        assertThat(found(List.of("a:1"), null, Map.of(ENDPOINTS, ""))).containsExactly("a:1");
    }

    @Test
    void anUnreadableDefaultClusterIsNotSkipped() throws IOException {
        assertThatThrownBy(() -> TargetCluster.find(List.of(), null, "thrift", Map.of(), defaultFolder()))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("no address for clients over thrift");
        Files.writeString(here.resolve("quorate.toml"), "[cluster");
        assertThatThrownBy(() -> found(List.of(), null, Map.of()))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("quorate.toml");
    }

    private ClusterFolder defaultFolder() {
        return new ClusterFolder(here);
    }

    @Test
    void changeOfTheConfigIsSeen() throws IOException {
        Path config = here.resolve("quorate.toml");

        found(List.of(), null, Map.of());

        Files.writeString(config, Files.readString(config).replace("21001", "21005"));

        assertThat(found(List.of(), null, Map.of()))
                .containsExactly("localhost:21000", "localhost:21005", "localhost:21002");
        here = Files.move(here, directory.resolve("moved"));
        assertThat(found(List.of(), null, Map.of())).contains("localhost:21005");
    }
}
