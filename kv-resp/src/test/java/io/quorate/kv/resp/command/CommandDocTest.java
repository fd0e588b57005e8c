package io.quorate.kv.resp.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CommandDocTest {

    @Test
    void everyCommandHasAnEntryAndEveryEntryACommand() {
        Set<String> names = Commands.TABLE.names();
        Commands.TABLE.names().forEach(name -> names.add(name.replaceAll("\\|.*", "")));
        assertThat(CommandDoc.ALL.keySet()).containsExactlyElementsOf(names);
    }

    @Test
    void theManualNamesEveryCommand() throws IOException {
        assertThat(Files.readString(Path.of("../docs/RESP.md")).split("\\W+", -1))
                .containsAll(
                        CommandDoc.topLevel().stream()
                                .map(entry -> entry.name().toUpperCase(Locale.ROOT))
                                .toList());
    }
}
