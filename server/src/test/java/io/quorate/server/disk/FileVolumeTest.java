package io.quorate.server.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileVolumeTest {

    private static final long MIB = 1L << 20;

    @TempDir
    Path folder;

    /** The disk of the node's folder may hold neither the log nor the store. */
    @Test
    void aFolderWithoutLogAndStoreDoesNotCount() throws IOException {
        FileVolume volume = new FileVolume(folder);
        assertThat(volume.sizeBytes()).isZero();
        assertThat(volume.usableBytes()).isZero();
        Files.createDirectory(folder.resolve(NodeConfig.STORE_FOLDER));
        assertThat(volume.sizeBytes()).isEqualTo(folder.toFile().getTotalSpace());
        assertThat(volume.usableBytes()).isPositive();
    }

    @Test
    void theFileIsAsLongAsWhatItKeeps() throws IOException {
        FileVolume volume = new FileVolume(folder);
        volume.reserve(2 * MIB);
        volume.reserve(MIB / 2);
        assertThat(volume.reservedBytes()).isEqualTo(5 * MIB / 2);
        volume.release();
        assertThat(volume.reservedBytes()).isZero();
    }
}
