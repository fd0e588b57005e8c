package io.quorate.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagedFileTest {

    @TempDir
    Path directory;

    @Test
    void theFileAppearsOnlyWhenPublishedAndOnlyItsOwnerMayReadIt() throws IOException {
        Path file = directory.resolve("export");
        try (StagedFile staged = new StagedFile(file)) {
            staged.out().write('a');
            assertThat(file).doesNotExist();
            staged.publish();
        }
        assertThat(file).hasContent("a");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void aFileThatWasCreatedInTheMeantimeIsNotReplaced() throws IOException {
        Path file = directory.resolve("export");
        try (StagedFile staged = new StagedFile(file)) {
            Files.writeString(file, "mine");
            assertThatThrownBy(staged::publish).isInstanceOf(FileAlreadyExistsException.class);
        }
        assertThat(file).hasContent("mine");
        assertThat(directory.toFile().list()).containsExactly("export");
    }
}
