package io.quorate.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShortageTest {

    @Test
    void theSystemsReasonIsCertainInEachFormThatJavaGivesIt() {
        List<Throwable> failures = List.of(
                new UncheckedIOException(new IOException("No space left on device")),
                new FileSystemException("/data/a", null, "Disk quota exceeded"),
                new FileNotFoundException("/data/a (1) (Too many open files)"));

        assertThat(failures).allMatch(Shortage::isCertain);
    }

    @Test
    void aCallersTextIsNoShortage() {
        List<Throwable> failures = List.of(
                new IOException("cannot parse: No space left on device"),
                new IllegalStateException("No space left on device"),
                new FileSystemException("No space left on device"),
                new FileNotFoundException("a (Too many open files) (No such file or directory)"));

        assertThat(failures).noneMatch(Shortage::isCertain);
    }
}
