package io.quorate.server.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.config.NodeConfig;
import io.quorate.support.DirectoryLock;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests supply the denials, since the operating system denies nothing to root. */
class FilePermissionsTest {

    @TempDir
    Path data;

    @Test
    void theLogAndAllItsFilesMustBeReadableAndWritable() throws IOException {
        Path log = data.resolve(NodeConfig.CONSENSUS_FOLDER);
        Path segment = create(log.resolve("group/segment"));

        for (Path path : List.of(log, log.resolve("group"), segment)) {
            assertThat(isLackingWithout(AccessMode.READ, path)).as("%s", path).isTrue();
            assertThat(isLackingWithout(AccessMode.WRITE, path)).as("%s", path).isTrue();
        }
        assertThat(FilePermissions.areLacking(data)).isFalse();
    }

    @Test
    void ofAStoreOnlyTheFoldersAndTheLockMustBeWritable() throws IOException {
        Path store = data.resolve(NodeConfig.STORE_FOLDER);
        Path table = create(store.resolve("table"));
        Path lock = create(store.resolve(DirectoryLock.NAME));

        assertThat(isLackingWithout(AccessMode.WRITE, store)).isTrue();
        assertThat(isLackingWithout(AccessMode.WRITE, lock)).isTrue();
        assertThat(isLackingWithout(AccessMode.READ, table)).isTrue();
        assertThat(isLackingWithout(AccessMode.WRITE, table)).isFalse();
    }

    @Test
    void aMissingFolderNeedsAWritableAncestor() {
        Path missing = data.resolve("cluster/node-1");

        assertThat(without(AccessMode.WRITE, data).denyAnyOf(missing)).isTrue();
        assertThat(FilePermissions.areLacking(missing)).isFalse();
    }

    @Test
    void lostAndFoundNeedsNoPermission() throws IOException {
        Path folder = data.resolve(NodeConfig.CONSENSUS_FOLDER).resolve("lost+found");
        Files.createDirectories(folder);

        assertThat(isLackingWithout(AccessMode.READ, folder)).isFalse();
    }

    private boolean isLackingWithout(AccessMode mode, Path path) {
        return without(mode, path).denyAnyOf(data);
    }

    private static FilePermissions without(AccessMode deniedMode, Path deniedPath) {
        return new FilePermissions((path, mode) -> mode == deniedMode && path.equals(deniedPath));
    }

    private static Path create(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.createFile(file);
    }
}
