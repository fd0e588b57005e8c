package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.cli.command.ExitCode;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A folder whose ports another cluster has by now. */
class OtherClusterTest {

    @TempDir
    Path directory;

    @Test
    void itIsLeftAlone() throws IOException {
        Path folder = directory.resolve("mine");
        Cli init = Cli.run("init", folder.toString(), "--nodes=1", "--client-port=0");
        assertThat(init.exit()).as(init.err()).isZero();
        try (TestNodes others = TestNodes.standalone(directory, "memory")) {
            Path config = folder.resolve("quorate.toml");
            String text = Files.readString(config);
            Files.writeString(
                    config,
                    text.replaceAll("client_address = \"[^\"]*\"", "client_address = \"" + others.address(1) + "\""));
            for (String command : List.of(
                    "kv put key value",
                    "kv delete-range a",
                    "cluster remove 1",
                    "cluster transfer-leader",
                    "cluster snapshot",
                    "cluster backup " + directory.resolve("backup"))) {
                List<String> words = new ArrayList<>(List.of(command.split(" ")));
                words.addAll(List.of("--dir", folder.toString()));
                Cli refused = Cli.run(words.toArray(new String[0]));
                assertThat(refused.exit()).as(command + refused.err()).isEqualTo(ExitCode.USAGE);
                assertThat(refused.err()).as(command).contains("and not to cluster mine", folder.toString());
            }
            assertThat(Cli.run("kv", "list", "--endpoints", others.address(1)).out())
                    .isEmpty();
        }
    }
}
