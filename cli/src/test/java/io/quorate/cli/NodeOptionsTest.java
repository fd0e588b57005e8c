package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class NodeOptionsTest {

    @Test
    void advisedCommandStartsTheNodeOnTheSameDataAndPort() {
        assertThat(command(
                        "--config=/etc/q.toml",
                        "--port=9090",
                        "--protocol=thrift",
                        "--set",
                        "server.data_dir=/my data"))
                .isEqualTo("quorate serve --config /etc/q.toml --node 2 --port 9090 --protocol thrift"
                        + " --set 'server.data_dir=/my data'");
    }

    @Test
    void advisedCommandOmitsSecrets() {
        assertThat(command("--set", "store.own.password=sesame")).endsWith("--set store.own.password=...");
    }

    private static String command(String... arguments) {
        return CommandLine.populateCommand(new NodeOptions(), arguments).serveCommand(NodeId.of(2));
    }
}
