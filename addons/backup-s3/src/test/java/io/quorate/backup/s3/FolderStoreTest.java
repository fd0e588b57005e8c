package io.quorate.backup.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.backup.store.FolderStore;
import io.quorate.backup.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store in a folder. It is tested here, beside the contract that both stores share. */
class FolderStoreTest extends ObjectStoreContract {
    @TempDir
    Path root;

    @Override
    ObjectStore store() {
        return new FolderStore(root.resolve("store"));
    }

    @Test
    void aWriteRemovesTheDraftsThatACrashLeftLongAgo() throws IOException {
        Path drafts = Files.createDirectories(root.resolve("store/.drafts"));
        Path young = Files.createFile(drafts.resolve("young"));
        Path old = Files.createFile(drafts.resolve("old"));
        Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(Duration.ofDays(2))));
        put("a/1");

        assertThat(drafts.toFile().listFiles()).containsExactly(young.toFile());
        assertThat(store().folders("")).containsExactly("a");
    }

    @Test
    void aDeletionRemovesEmptyFoldersButNoLinkToAFolder() throws IOException {
        put("a/b/1");
        Files.createSymbolicLink(root.resolve("store/linked"), Files.createDirectory(root.resolve("disk")));
        put("linked/1", "linked/2");
        store().delete(List.of("a/b/1", "linked/1"));

        assertThat(store().folders("")).containsExactly("linked");
        assertThat(names("linked/", "")).containsExactly("linked/2");
    }

    @Test
    void aWriteSurvivesTheRemovalOfItsEmptyFolder() throws Exception {
        List<FutureTask<Object>> nodes = new ArrayList<>();
        for (String name : List.of("a/b/1", "a/b/2")) {
            nodes.add(new FutureTask<>(() -> {
                for (int i = 0; i < 100; i++) {
                    put(name);
                    store().delete(List.of(name));
                }
                return name;
            }));
        }
        nodes.forEach(node -> new Thread(node).start());
        for (FutureTask<Object> node : nodes) {
            node.get();
        }
    }

    @Test
    void aFailureSaysWhatAndWhere() throws IOException {
        Files.createFile(root.resolve("store"));
        assertThatThrownBy(() -> put("a/1"))
                .hasMessageStartingWith("cannot write " + root.resolve("store/a/1") + ": ")
                .hasMessageContaining("is no folder");
    }

    @Test
    void noNameLeadsOutside() {
        assertThatThrownBy(() -> put("../a")).hasMessageContaining("is no name of an object");
    }
}
