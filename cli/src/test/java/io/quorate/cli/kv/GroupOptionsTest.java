package io.quorate.cli.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.cli.command.Subcommands;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Runs every subcommand of {@code kv} with the options of the group, and looks for their effect. */
@Tag("slow")
class GroupOptionsTest extends StandaloneNode {

    /** Arguments for each subcommand. {@link ShellTest} covers the shell. */
    private Map<String, List<String>> commands() throws IOException {
        Map<String, List<String>> commands = new TreeMap<>();
        for (String line : List.of(
                "get key",
                "put key value",
                "ttl key",
                "delete key",
                "list key",
                "range key",
                "delete-range key",
                "watch key --from 1 --limit 1",
                "export --prefix key",
                "call --read-only ttl left default key",
                "create-cf new",
                "list-cf",
                "drop-cf new",
                "stats",
                "health",
                "ping",
                "fault timeout --probability 0")) {
            List<String> words = List.of(line.split(" ", -1));
            commands.put(words.get(0), words);
        }
        commands.put("commit", List.of("commit", file("commit", "put key value")));
        commands.put("import", List.of("import", file("import", "{\"key\":\"key\",\"value\":\"\"}")));
        CommandLine group = new CommandLine(new KvCommandGroup());
        Subcommands.addNamed(group, List.of());
        Set<String> names = new TreeSet<>(group.getSubcommands().keySet());
        names.remove("shell");
        assertThat(commands.keySet()).isEqualTo(names);
        return commands;
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private Cli run(List<String> command, String... options) {
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(command);
        return kv(words.toArray(new String[0]));
    }

    @Test
    void theColumnFamilyIsUsedOrReported() throws IOException {
        commands().forEach((name, command) -> {
            String err = run(command, "--cf", "").err();
            assertThat(err.contains("column famil"))
                    .as(name + ": " + err)
                    .isNotEqualTo(err.contains("warning: --cf has no effect on '" + name + "'"));
        });
    }

    @Test
    void hexadecimalDigitsAreUsedOrReported() throws IOException {
        commands().forEach((name, command) -> {
            String err = run(command, "--hex").err();
            assertThat(err.contains("does not consist of pairs of hexadecimal digits"))
                    .as(name + ": " + err)
                    .isNotEqualTo(err.contains("warning: --hex has no effect on '" + name + "'"));
        });
    }

    @Test
    void everyCommandPrintsJson() throws IOException {
        kv("put", "key", "value");
        commands().forEach((name, command) -> {
            kv("put", "key", "value");
            Cli json = run(command, "-o", "json");
            assertThat(json.out()).as(name).startsWith("{");
            assertThat(json.err()).as(name).doesNotContain("warning");
        });
    }

    @Test
    void anOptionBeforeAndAfterTheCommandIsReported() {
        assertThat(kv("--cf", "other", "list", "--cf", "default").err())
                .isEqualToIgnoringNewLines("warning: --cf is given twice, and only the last one counts");
        assertThat(kv("--cf", "default", "list", "--cf", "default").err()).isEmpty();
        assertThat(kv("--endpoints", "localhost:1", "list", "--endpoints", nodes.address(1))
                        .err())
                .contains("--endpoints is given twice");
        assertThat(kv("list", "--json", "-o", "table").err()).contains("--output table overrides --json");
    }

    @Test
    void aFlagBeforeAndAfterTheCommandStaysOn() {
        Cli put = kv("--hex", "--json", "put", "61", "62", "--hex", "--json");
        assertThat(put.out()).startsWith("{");
        assertThat(put.err()).isEmpty();
        assertThat(kv("get", "a").lines()).containsExactly("b");
    }

    @Test
    void verboseCountsBeforeTheCommandToo() {
        assertThat(kv("--verbose", "get", "a", "--cf", "nosuch").err()).contains("\tat ");
    }

    @Test
    void linesOfATransactionFileThatChangeNothingAreReported() throws IOException {
        assertThat(kv("commit", file("a", "read-version 1\nread a\nread-version 2\nput a 1"))
                        .err())
                .contains(":3: a transaction has one read-version");
        assertThat(kv("commit", file("b", "read-version 0\nput a 1")).err())
                .contains("read-version has no effect without read");
        assertThat(kv("commit", file("c", "cf default\nput a 1"), "--cf", "staging")
                        .err())
                .contains("--cf has no effect");
    }
}
