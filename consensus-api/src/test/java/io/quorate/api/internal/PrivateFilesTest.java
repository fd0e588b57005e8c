package io.quorate.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFilesTest {

    @TempDir
    Path directory;

    private static String modeOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static Path withMode(Path path, String mode) throws IOException {
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    private Path folder(String name, String mode) throws IOException {
        return withMode(Files.createDirectory(directory.resolve(name)), mode);
    }

    @Test
    void newFoldersAndFilesArePrivate() throws IOException {
        DurableFiles.createDirectories(directory.resolve("a/b"));
        Path file = directory.resolve("file");
        PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                .close();

        assertThat(modeOf(directory.resolve("a"))).isEqualTo("rwx------");
        assertThat(modeOf(directory.resolve("a/b"))).isEqualTo("rwx------");
        assertThat(modeOf(file)).isEqualTo("rw-------");
    }

    @Test
    void onlyAnEmptyFolderThatIsOpenToAllIsClosed() throws IOException {
        Path volume = folder("volume", "rwxr-xr-x");
        Files.createDirectory(volume.resolve("lost+found"));
        Path ofGroup = folder("of-group", "rwxr-x---");
        Path used = folder("used", "rwxr-xr-x");
        Files.writeString(used.resolve("log"), "data");

        for (Path each : new Path[] {volume, ofGroup, used, directory.resolve("missing")}) {
            PrivateFiles.closeIfEmpty(each);
        }

        assertThat(modeOf(volume)).isEqualTo("rwx------");
        assertThat(modeOf(ofGroup)).isEqualTo("rwxr-x---");
        assertThat(PrivateFiles.isOpen(used)).isTrue();
        assertThat(PrivateFiles.isOpen(withMode(used, "rwxrwx---"))).isFalse();
    }

    @Test
    void fileIsOpenOnlyInAnOpenFolder() throws IOException {
        Path folder = folder("folder", "rwxr-xr-x");
        Path file = withMode(Files.writeString(folder.resolve("db"), "data"), "rw-r--r--");
        assertThat(PrivateFiles.isOpen(file)).isTrue();
        assertThat(PrivateFiles.isOpen(withMode(file, "rw-r-----"))).isFalse();

        withMode(folder, "rwx------");
        assertThat(PrivateFiles.isOpen(withMode(file, "rw-r--r--"))).isFalse();
    }
}
