package io.quorate.server.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.page.OperatorCommands;
import io.quorate.admin.status.CommandOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerCommandsTest {

    @TempDir
    private Path folder;

    @Test
    void configIsThatOfTheRunningNode() {
        assertThat(ServerCommands.config("io.quorate.cli.Main serve --config=/a b/q.toml --node=1"))
                .contains(Path.of("/a b/q.toml"));
        assertThat(ServerCommands.config("quorate.jar serve --node 1 --config /etc/q.toml"))
                .contains(Path.of("/etc/q.toml"));
        assertThat(ServerCommands.config("io.quorate.cli.Main demo --ops 0")).isEmpty();
    }

    @Test
    void nodeWithAdditionalOptionsIsNotStartedWithoutThem() {
        String serve = "io.quorate.cli.Main serve --config /etc/quorate.toml --node 1";
        assertThat(ServerCommands.config(serve)).isPresent();
        assertThat(ServerCommands.config(serve + " --set server.data_dir=/var/lib/quorate"))
                .isEmpty();
        assertThat(ServerCommands.config("io.quorate.cli.Main serve --node 1")).isEmpty();
        OperatorCommands commands = new OperatorCommands(CommandOptions.connecting(""), Optional.empty());
        assertThat(commands.start(3)).isEmpty();
        Set<String> settings = Set.of("server.data_dir");
        assertThat(ServerCommands.isSetByVariables(settings, Map.of("QUORATE_SERVER_DATA_DIR", "/data")))
                .isTrue();
        assertThat(ServerCommands.isSetByVariables(settings, Map.of("QUORATE_DIR", "/data")))
                .isFalse();
    }

    @Test
    void nodesAreStartedTheWayTheyWere() throws Exception {
        Path config = folder.resolve("my cluster").resolve("quorate.toml");
        assertThat(new OperatorCommands(CommandOptions.connecting(" --endpoints a:1"), Optional.of(config)).start(3))
                .contains("quorate serve --config '" + config + "' --node 3");
        Files.createDirectories(config.resolveSibling("run"));
        assertThat(ServerCommands.folder(config, 1)).isEmpty();
        Files.createFile(config.resolveSibling("run").resolve("node-1.pid"));
        assertThat(ServerCommands.folder(config, 1)).contains(config.getParent());
    }

    @Test
    void programIsFoundFromEveryFolder() {
        assertThat(ServerCommands.program("quorate")).isEqualTo("quorate");
        assertThat(ServerCommands.program("./quorate"))
                .isEqualTo(Path.of("quorate").toAbsolutePath().toString());
    }
}
