package io.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.cli.command.ExitCode;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class BenchUsageTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bench --engines raft,nosuch",
                "bench --transports nosuch",
                "bench --storage nosuch",
                "bench --nodes 0",
                "bench --outstanding 0",
                "bench --outstanding many",
                "bench --rates -1",
                "bench --seconds -1",
                "bench --confidence 1",
                "bench --dir no/such/folder",
                "bench --json no/such/folder/out.json",
                "bench transport --transports nosuch",
                "bench transport --batch 0",
                "bench transport --size 1",
                "bench transport --rounds 0",
                "bench groups --groups 0",
                "bench groups --groups 65537",
                "bench groups --engines mock",
                "bench groups --transport inmemory",
                "bench groups --dir no/such/folder",
            })
    void wrongUsageExitsWith2AndGivesTheReason(String line) {
        Cli result = Cli.run(line.split(" "));
        assertThat(result.exit()).as(result.err()).isEqualTo(ExitCode.USAGE);
        assertThat(result.err()).isNotBlank().doesNotContain("Exception", "there is no command");
        assertThat(result.out()).isEmpty();
    }

    @Test
    void anotherClusterOnThePortsOfTheFolderIsLeftAlone(@TempDir Path directory) throws IOException {
        Path folder = directory.resolve("mine");
        assertThat(Cli.run("init", folder.toString(), "--nodes=1", "--client-port=0")
                        .exit())
                .isZero();
        try (TestNodes others = TestNodes.standalone(directory, "memory")) {
            Path config = folder.resolve("quorate.toml");
            String address = "client_address = \"" + others.address(1) + "\"";
            Files.writeString(config, Files.readString(config).replaceAll("client_address = \"[^\"]*\"", address));
            Cli refused = Cli.run("bench", "server", "--seconds=0.1", "--operations=put", "--dir=" + folder);
            assertThat(refused.exit()).as(refused.err()).isEqualTo(ExitCode.USAGE);
            assertThat(refused.err()).contains("and not to cluster mine", folder.toString());
            assertThat(Cli.run("kv", "list", "--endpoints", others.address(1)).out())
                    .isEmpty();
        }
    }
}
