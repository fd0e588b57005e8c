package io.quorate.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupBundleTest {
    /** The namespaces default and shop, with empty states, as the format was first written. */
    private static final byte[] STORED = HexFormat.of()
            .parseHex("51554f524154454200000002000764656661756c7451554f5241544542000000"
                    + "01000000120a016310011a0472616674200730093a0176305939a28a45f0786c"
                    + "46538b4da2ce5bc592e8b7835b5721a5ee7fe9ea02c950000473686f7051554f"
                    + "524154454200000001000000120a016310011a0472616674200430093a017646"
                    + "53509f0e49139f32bd63d48b48906d66a31fbc901a841422259e82a7412e3c00"
                    + "0015baafd04fab23baaa174d0c78f88d8eb86aa147bee927bf5af7844408000f"
                    + "ba");

    @TempDir
    Path directory;

    private Path write(String... namespaces) throws IOException {
        Path file = directory.resolve("file");
        try (StagedFile staged = new StagedFile(file)) {
            BackupBundle.Writer bundle = new BackupBundle.Writer(staged, namespaces.length > 1);
            for (String name : namespaces) {
                BackupInfo info = new BackupInfo("c", 1, "raft", name.length(), 0, 9, "v", false, 0, "");
                new BackupWriter(bundle.next(name), info).finish(0);
                assertThat(file).doesNotExist();
            }
            bundle.finish();
        }
        return file;
    }

    private Map<String, BackupFile> unpack(byte[] bytes) throws IOException {
        BufferedInputStream in = new BufferedInputStream(new ByteArrayInputStream(bytes));
        if (!BackupBundle.isIn(in)) {
            throw new IOException("the file is no bundle");
        }
        return BackupBundle.unpack(in, "the file", directory, done -> {});
    }

    @Test
    void theFormatStaysAsItWasStored() throws IOException {
        assertThat(write("default", "shop")).hasBinaryContent(STORED);
        assertThat(unpack(STORED).entrySet())
                .map(each -> each.getKey() + " " + each.getValue().info().position())
                .isEqualTo(List.of("default 7", "shop 4"));
    }

    @Test
    void oneNamespaceKeepsTheFirstFormat() throws IOException {
        assertThat(BackupFile.open(write("default"), done -> {}).info().position())
                .isEqualTo(7);
    }

    @Test
    void noPartIsTakenForABackupOfOneState() throws IOException {
        Path file = write("default", "shop");
        assertThatThrownBy(() -> BackupFile.open(file, done -> {})).hasMessageContaining("not of an application");
    }

    @Test
    void everyChangedMissingOrAddedByteIsRefused() {
        for (int index = 0; index < STORED.length; index++) {
            byte[] changed = STORED.clone();
            changed[index] ^= 0x41;
            byte[] cut = Arrays.copyOf(STORED, index);
            assertThatThrownBy(() -> unpack(changed)).hasMessageContaining("the file is");
            assertThatThrownBy(() -> unpack(cut)).hasMessageContaining("the file is");
        }
        assertThatThrownBy(() -> unpack(Arrays.copyOf(STORED, STORED.length + 1)))
                .hasMessageContaining("is damaged");
    }
}
