package io.quorate.runtime.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A TLA+ module with values for its constants.
 *
 * @param name that of its file, such as {@code Histories-wipe} for the module {@code Histories}
 * @param config the text that TLC gets
 */
record Model(String name, String config) {

    static final Path FOLDER = Path.of("src", "spec").toAbsolutePath();

    static Model read(Path file) {
        return new Model(file.getFileName().toString().replace(".cfg", ""), text(file));
    }

    static Model named(String name) {
        return read(FOLDER.resolve(name + ".cfg"));
    }

    static List<Path> files(Path folder, String ending) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String module() {
        return name.substring(0, name.indexOf('-'));
    }

    /** This model with a rule switched off. */
    Model without(String rule) {
        assertThat(config).contains(" " + rule + " = TRUE");
        return new Model(name, config.replace(" " + rule + " = TRUE", " " + rule + " = FALSE"));
    }

    /** This model with only one of its invariants. */
    Model checkingOnly(String invariant) {
        assertThat(config).containsPattern("INVARIANTS.* " + invariant + "\\b");
        return new Model(name, config.replaceFirst("INVARIANTS.*", "INVARIANTS " + invariant));
    }

    @Override
    public String toString() {
        return name;
    }
}
