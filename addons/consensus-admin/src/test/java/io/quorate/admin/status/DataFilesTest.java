package io.quorate.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFilesTest {

    @TempDir
    private Path folder;

    @Test
    void dataBehindALinkCounts() throws Exception {
        Path other = Files.createDirectories(folder.resolve("other disk"));
        Files.write(other.resolve("log"), new byte[5_000]);
        Path link = Files.createSymbolicLink(folder.resolve("data"), other);
        assertThat(new DataFiles(List.of(link)).bytes()).isEqualTo(5_000);
    }
}
