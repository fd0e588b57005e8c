package io.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSnapshotTest {

    @TempDir
    Path folder;

    private Path directory;
    private FileSnapshot snapshot;

    @BeforeEach
    void createFiles() throws IOException {
        directory = Files.createDirectory(folder.resolve("checkpoint"));
        Files.writeString(directory.resolve("1.sst"), "table".repeat(30_000));
        Files.writeString(directory.resolve("CURRENT"), "");
        snapshot = FileSnapshot.of(7, directory, name -> name.endsWith(".sst"));
    }

    private byte[] stream() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        snapshot.writeTo(out);
        return out.toByteArray();
    }

    private void unpack(byte[] stream, String name) throws IOException {
        FileSnapshot.unpack(new ByteArrayInputStream(stream), folder.resolve(name));
    }

    @Test
    void theFilesArriveAndTheDirectoryIsDeleted() throws IOException {
        assertThat(snapshot.checkpoint().orElseThrow().files())
                .extracting(Checkpoint.Part::size, Checkpoint.Part::isImmutable)
                .containsExactly(tuple(150_000L, true), tuple(0L, false));
        unpack(stream(), "copy");
        snapshot.close();

        assertThat(folder.resolve("copy/1.sst")).hasContent("table".repeat(30_000));
        assertThat(folder.resolve("copy/CURRENT")).isEmptyFile();
        assertThat(directory).doesNotExist();
    }

    @Test
    void nothingIsLeftOutInSilence() throws IOException {
        byte[] stream = stream();
        assertThatThrownBy(() -> unpack(Arrays.copyOf(stream, 1_000), "cut")).hasMessageContaining("'1.sst' ends");
        assertThatThrownBy(() -> unpack(stream, "checkpoint")).hasMessageContaining("new directory");
        Files.createDirectory(directory.resolve("nested"));
        assertThatThrownBy(snapshot::checkpoint).hasMessageContaining("nested is not a regular file");
    }

    @Test
    void noFileIsWrittenOutsideTheDirectory() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new FileArchive().export(7, Map.of("../outside", directory.resolve("CURRENT")), out);

        assertThatThrownBy(() -> unpack(out.toByteArray(), "copy")).hasMessageContaining("../outside");
        assertThat(folder.resolve("outside")).doesNotExist();
    }
}
