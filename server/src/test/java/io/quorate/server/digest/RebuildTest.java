package io.quorate.server.digest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RebuildTest {

    @Test
    void ofTheStatesOfTwoRebuildsTheNewerCountsAndBothAreDeleted(@TempDir Path data) throws IOException {
        Files.createFile(data.resolve("rebuild-9.state"));
        Files.createFile(data.resolve("rebuild-10.state"));
        Rebuild rebuild = new Rebuild(data);

        assertThat(rebuild.position()).contains(10L);
        rebuild.done();
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void storeBehindALinkIsRefusedBeforeAnythingIsWritten(@TempDir Path data, @TempDir Path disk) throws IOException {
        Path link = Files.createSymbolicLink(data.resolve("kv"), disk);

        assertThatThrownBy(() -> new Rebuild(data).begin(out -> 1))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(link + " is a symbolic link");
        assertThat(data.toFile().list()).containsExactly("kv");
        assertThat(link).isSymbolicLink();
    }
}
