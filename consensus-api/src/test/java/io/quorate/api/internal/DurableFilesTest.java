package io.quorate.api.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
    @TempDir
    Path directory;

    @Test
    void writeReplacesTheTextAndLeavesNoOtherFile() throws IOException {
        Path file = directory.resolve("mark");
        DurableFiles.write(file, "a longer text");
        DurableFiles.write(file, "süß");

        assertThat(Files.readString(file)).isEqualTo("süß");
        assertThat(directory.toFile().list()).containsExactly("mark");
    }

    @Test
    void failedWriteKeepsTheOldText() throws IOException {
        Path file = directory.resolve("mark");
        DurableFiles.write(file, "old");
        Files.createDirectory(directory.resolve("mark.tmp"));

        assertThatThrownBy(() -> DurableFiles.write(file, "new")).isInstanceOf(IOException.class);
        assertThat(file).hasContent("old");
    }

    @Test
    void directoriesAreCreatedThroughLinksButNotOverFiles() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory);
        DurableFiles.createDirectories(link.resolve("a/b"));
        Path file = Files.createFile(directory.resolve("file"));

        assertThat(directory.resolve("a/b")).isDirectory();
        assertThatThrownBy(() -> DurableFiles.createDirectories(file.resolve("below")))
                .hasMessage(file + ": is not a directory");
    }

    @Test
    void pendingInterruptDoesNotFailASyncAndIsKept() throws IOException {
        Thread.currentThread().interrupt();
        try {
            DurableFiles.write(directory.resolve("mark"), "text");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
