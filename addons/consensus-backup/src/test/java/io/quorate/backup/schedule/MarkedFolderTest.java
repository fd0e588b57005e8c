package io.quorate.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.backup.archive.ArchiveId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkedFolderTest {
    private static final byte[] CONTENT = {1};

    @TempDir
    Path directory;

    private MarkedFolder open(String store, String node) {
        return new MarkedFolder(directory.resolve(store), directory.resolve(node));
    }

    @BeforeEach
    void readOnceAndUnmount() throws IOException {
        open("mount", "node").list("c/id/", "", entry -> true);
        Files.move(directory.resolve("mount"), directory.resolve("disk"));
    }

    @Test
    void aNodeThatHasOnlyReadRefusesTheMountPointAlsoAfterANewNodeHasUsedIt() throws IOException {
        MarkedFolder store = open("mount", "node");
        assertThatThrownBy(() -> store.put("c/id/a", CONTENT)).hasMessageContaining("mount its disk");
        assertThat(directory.resolve("mount")).doesNotExist();

        open("mount", "new-node").put("c/id/b", CONTENT);
        assertThatThrownBy(() -> store.get("c/id/b", 1)).hasMessageContaining("mount its disk");
    }

    @Test
    void theFileThatTheErrorNamesAcceptsAnotherDisk() throws IOException {
        MarkedFolder store = open("mount", "node");
        String error = String.valueOf(
                catchThrowable(() -> store.put("c/id/a", CONTENT)).getMessage());
        Files.createDirectories(directory.resolve("mount/c"));
        Files.createFile(Path.of(error.replaceFirst(".*the empty file ", "")));

        store.put("c/id/a", CONTENT);
        assertThat(store.folders("c/")).containsExactly("id");
    }

    private void spoolWithoutRecord(String node) throws IOException {
        Path spool = directory.resolve(node).resolve("0");
        new SpoolLabel(new ArchiveId("c", "id"), "storage").writeIn(spool);
        Files.createFile(spool.resolve("0".repeat(18) + ".spool"));
    }

    @Test
    void aNodeWithEarlierUploadsButNoMarkWaitsForTheirFolder() throws IOException {
        spoolWithoutRecord("upgraded");
        MarkedFolder store = open("mount", "upgraded");
        assertThatThrownBy(() -> store.put("c/id/a", CONTENT))
                .hasMessageContaining("mount its disk")
                .hasMessageEndingWith("the folder " + directory.resolve("mount/c/id"));
        assertThat(directory.resolve("mount")).doesNotExist();

        Files.createDirectories(directory.resolve("mount/c/id"));
        store.put("c/id/a", CONTENT);
    }

    @Test
    void aNodeWhoseFirstUseHasFailedExpectsNoUploads() throws IOException {
        Files.createFile(directory.resolve("other"));
        assertThatThrownBy(() -> open("other", "new-node").put("c/id/a", CONTENT))
                .hasMessageContaining("cannot write");
        spoolWithoutRecord("new-node");
        Files.delete(directory.resolve("other"));

        open("other", "new-node").put("c/id/a", CONTENT);
        assertThat(directory.resolve("other/c/id/a")).exists();
    }

    @Test
    void anotherLocationInTheSettingsBeginsAfresh() throws IOException {
        open("other", "node").put("c/id/a", CONTENT);
        assertThat(directory.resolve("other/c/id/a")).exists();
    }

    @Test
    void anOperationFailsIfTheDiskGoesAwayDuringIt() throws IOException {
        MarkedFolder store = open("other", "node");
        store.put("c/id/a", CONTENT);
        Path away = directory.resolve("away");
        assertThatThrownBy(() -> store.list(
                        "c/id/",
                        "",
                        entry -> directory.resolve("other").toFile().renameTo(away.toFile())))
                .hasMessageContaining("mount its disk");
    }
}
