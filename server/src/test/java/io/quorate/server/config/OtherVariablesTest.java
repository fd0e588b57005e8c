package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.config.reader.OtherVariables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class OtherVariablesTest {

    private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

    /** A script passes its variables on to the command that it runs. */
    @Test
    void variablesOfTheScriptsAndTheManualAreNoMistakes() throws IOException {
        Set<String> names = new TreeSet<>();
        for (String script : List.of(
                "quorate",
                "packaging/distribution/src/bin/quorate",
                "packaging/distribution/src/bin/quorate-prepare")) {
            Pattern.compile("QUORATE_[A-Z_]+")
                    .matcher(Files.readString(ROOT.resolve(script)))
                    .results()
                    .forEach(found -> names.add(found.group()));
        }
        assertThat(names).contains("QUORATE_LIB", "QUORATE_PLUGINS");
        Files.readAllLines(ROOT.resolve("docs/server/COMMAND_LINE.md")).stream()
                .filter(line -> line.startsWith("| `QUORATE_"))
                .flatMap(row -> Pattern.compile("QUORATE_[A-Z_]+").matcher(row).results())
                .forEach(found -> names.add(found.group()));
        assertThat(names).contains("QUORATE_NAMESPACE");
        names.addAll(List.of("QUORATE_ENDPOINTS", "QUORATE_DIR"));
        assertThat(names).noneMatch(name -> OtherVariables.isMistake(name, "x"));
    }
}
