package io.quorate.server.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.protocol.KvTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorCommandsTest {

    @TempDir private Path folder;

    @Test
    void configIsThatOfTheRunningNode() {
        assertThat(
                        OperatorCommands.config(
                                "io.quorate.cli.Main serve --config=/a b/q.toml --node=1"))
                .contains(Path.of("/a b/q.toml"));
        assertThat(OperatorCommands.config("quorate.jar serve --node 1 --config /etc/q.toml"))
                .contains(Path.of("/etc/q.toml"));
        assertThat(OperatorCommands.config("io.quorate.cli.Main demo --ops 0")).isEmpty();
    }

    @Test
    void nodeWithAdditionalOptionsIsNotStartedWithoutThem() {
        String serve = "io.quorate.cli.Main serve --config /etc/quorate.toml --node 1";
        assertThat(OperatorCommands.config(serve)).isPresent();
        assertThat(OperatorCommands.config(serve + " --set server.data_dir=/var/lib/quorate"))
                .isEmpty();
        assertThat(OperatorCommands.config("io.quorate.cli.Main serve --node 1")).isEmpty();
        OperatorCommands commands =
                new OperatorCommands("quorate", Optional.empty(), Optional.empty(), "");
        assertThat(commands.start(3)).isEmpty();
        Set<String> settings = Set.of("server.data_dir");
        assertThat(
                        OperatorCommands.isSetByVariables(
                                settings, Map.of("QUORATE_SERVER_DATA_DIR", "/data")))
                .isTrue();
        assertThat(OperatorCommands.isSetByVariables(settings, Map.of("QUORATE_DIR", "/data")))
                .isFalse();
    }

    @Test
    void nodesAreStartedTheWayTheyWere() throws Exception {
        Path config = folder.resolve("my cluster").resolve("quorate.toml");
        assertThat(
                        new OperatorCommands("quorate", Optional.of(config), Optional.empty(), "")
                                .start(3))
                .contains("quorate serve --config '" + config + "' --node 3");
        Files.createDirectories(config.resolveSibling("run"));
        assertThat(OperatorCommands.folder(config, 1)).isEmpty();
        Files.createFile(config.resolveSibling("run").resolve("node-1.pid"));
        OperatorCommands up =
                new OperatorCommands(
                        "/q/quorate",
                        Optional.of(config),
                        OperatorCommands.folder(config, 1),
                        " --endpoints a:1");
        assertThat(up.start(3)).contains("/q/quorate up --dir '" + config.getParent() + "'");
        assertThat(up.of("status"))
                .isEqualTo("/q/quorate status --dir '" + config.getParent() + "'");
    }

    @Test
    void programIsFoundFromEveryFolder() {
        assertThat(OperatorCommands.program("quorate")).isEqualTo("quorate");
        assertThat(OperatorCommands.program("./quorate"))
                .isEqualTo(Path.of("quorate").toAbsolutePath().toString());
    }

    @Test
    void clientsGetAllTheyNeedToReachTheCluster() {
        assertThat(OperatorCommands.access("a:1,b:1", Optional.empty()))
                .isEqualTo(" --endpoints a:1,b:1");
        assertThat(OperatorCommands.access("a:1;reboot", Optional.empty()))
                .isEqualTo(" --endpoints 'a:1;reboot'");
        assertThat(
                        OperatorCommands.access(
                                "a:1", Optional.of(KvTls.trusting(Path.of("/tls/ca.pem")))))
                .isEqualTo(" --endpoints a:1 --tls-trust /tls/ca.pem");
    }
}
