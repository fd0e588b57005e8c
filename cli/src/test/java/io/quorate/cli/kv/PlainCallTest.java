package io.quorate.cli.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class PlainCallTest {

    @Test
    void otherOptionsAndMistakesAreLeftToTheParser() {
        assertThat(List.of("kv get a", "kv get a b", "kv put a @b", "kv --dir d get a --json"))
                .allMatch(line -> PlainCall.of(line.split(" ", -1)).isPresent());
        assertThat(
                        List.of(
                                "kv",
                                "kv get",
                                "kv get -h",
                                "kv put a",
                                "kv put a -1",
                                "kv put a b c",
                                "kv list a",
                                "kv get a --dir",
                                "kv get a --dir ~/d",
                                "kv get a --dir --json",
                                "kv get a --dir d --dir e",
                                "help get a"))
                .noneMatch(line -> PlainCall.of(line.split(" ", -1)).isPresent());
    }

    @Test
    void itAnswersAsTheParsedCommandDoes(@TempDir Path directory) throws IOException {
        try (TestNodes nodes = TestNodes.standalone(directory, "memory")) {
            String at = nodes.address(1);
            assertThat(plain(at, "kv put a 1").out()).startsWith("OK, version ");
            assertThat(plain(at, "kv get a").lines()).containsExactly("1");
            for (String line :
                    List.of(
                            "kv get b",
                            "kv get a --json b",
                            "kv get a --dir none --json",
                            "kv get a b",
                            "kv put " + "k".repeat(5_000) + " 1")) {
                assertThat(plain(at, line))
                        .isEqualTo(Cli.run((line + " --endpoints=" + at).split(" ", -1)));
            }
        }
    }

    private static Cli plain(String at, String line) {
        return Cli.run((line + " --endpoints " + at).split(" ", -1));
    }
}
