package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TopCommandTest {

    @TempDir private Path directory;

    @Test
    void printsOnceIntoAPipeAndKeepsKeysAsText() throws IOException {
        try (TestNodes nodes = TestNodes.standalone(directory, "memory")) {
            String node = nodes.address(1);
            assertThat(Cli.run("kv", "--endpoints", node, "put", "a\u001b[2J", "value").exit())
                    .isZero();
            TestNodes.await(
                    () -> Cli.run("top", "--endpoints", node).out().contains("largest key "));

            Cli text = Cli.run("top", "--endpoints", node, "--rows", "20");
            assertThat(text.exit()).isZero();
            assertThat(text.out()).doesNotContain("\u001b");
            assertThat(text.lines())
                    .anyMatch(line -> line.matches("Put +native +1 .*"))
                    .anyMatch(line -> line.matches("default@\\S+ +native .*"))
                    .anyMatch(line -> line.matches("a\\\\x1b\\[2J +native +10 B"));
            assertThat(Cli.run("top", "--endpoints", node, "--json").json())
                    .containsEntry("withKeys", true)
                    .containsKeys("commands", "clients", "keys", "culprits", "slow", "stored");
            assertThat(Cli.run("top", "--endpoints", node, "--rows", "0").err())
                    .contains("--rows must be from 1 to 20");
        }
    }
}
