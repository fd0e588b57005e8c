package io.quorate.kv.resp.command;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CommandDocTest {

    @Test
    void everyCommandHasAnEntryAndEveryEntryACommand() {
        Set<String> names = Commands.TABLE.names();
        Commands.TABLE.names().forEach(name -> names.add(name.replaceAll("\\|.*", "")));
        assertThat(CommandDoc.ALL.keySet()).containsExactlyElementsOf(names);
    }

    @Test
    void theManualHasTheTableOfCommands() throws IOException {
        Map<String, String> byGroup = CommandDoc.topLevel().stream()
                .collect(groupingBy(
                        CommandDoc::group,
                        TreeMap::new,
                        mapping(entry -> entry.name().toUpperCase(Locale.ROOT), joining(" "))));
        StringBuilder table = new StringBuilder("| group | commands |\n|---|---|\n");
        byGroup.forEach((group, names) -> table.append("| " + group + " | `" + names + "` |\n"));

        assertThat(Files.readString(Path.of("../../docs/server/REDIS.md")))
                .withFailMessage("docs/server/REDIS.md must have this table:%n%s", table)
                .contains(table + "\n");
    }

    @Test
    void everyCommandWithKeysInItsSyntaxSaysWhereTheyAre() {
        assertThat(CommandDoc.ALL.values())
                .filteredOn(entry -> entry.syntax().contains("@"))
                .noneMatch(entry -> entry.keys().isEmpty());
    }
}
