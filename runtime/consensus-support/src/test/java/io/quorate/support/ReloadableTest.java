package io.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.support.Reloadable.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadableTest {
    @TempDir
    Path directory;

    private static int read(Path file) {
        try {
            return Integer.parseInt(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void followsTheContentAndKeepsTheLastThatWasUsable() throws IOException {
        Path file = Files.writeString(directory.resolve("number"), "1");
        Reloadable<Integer> number = new Reloadable<>(List.of(file), () -> read(file), previous -> read(file));
        assertThat(number.reload()).isEqualTo(Outcome.UNCHANGED);

        FileTime time = Files.getLastModifiedTime(file);
        Files.setLastModifiedTime(Files.writeString(file, "2"), time);
        assertThat(number.reload()).as("the same time and size").isEqualTo(Outcome.LOADED);

        Files.writeString(file, "x");
        assertThat(number.reload()).isEqualTo(Outcome.REFUSED);
        assertThat(number.reload()).isEqualTo(Outcome.UNCHANGED);
        assertThat(number.problem()).isPresent();
        assertThat(number.get()).isEqualTo(2);

        Files.writeString(file, "2");
        assertThat(number.reload()).isEqualTo(Outcome.UNCHANGED);
        assertThat(number.problem()).isEmpty();
    }

    @Test
    void filesThatChangeWhileTheyAreReadAreReadAgain() throws IOException {
        Path file = Files.writeString(directory.resolve("number"), "1");
        Reloadable<Integer> number = new Reloadable<>(List.of(file), () -> read(file), previous -> {
            int seen = read(file);
            try {
                Files.writeString(file, "25");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return seen;
        });
        Files.writeString(file, "2");

        assertThat(number.reload()).isEqualTo(Outcome.UNCHANGED);
        assertThat(number.get()).isEqualTo(1);
        assertThat(number.reload()).isEqualTo(Outcome.LOADED);
        assertThat(number.get()).isEqualTo(25);
    }
}
