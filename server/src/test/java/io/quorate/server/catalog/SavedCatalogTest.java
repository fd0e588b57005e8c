package io.quorate.server.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SavedCatalogTest {
    private static final NamespaceCatalog CATALOG = NamespaceCatalog.newBuilder()
            .setRevision(1_000)
            .addNamespaces(Namespace.newBuilder().setName("shop").setGroup(1).setFounder(2))
            .build();

    @TempDir
    Path directory;

    @Test
    void damagedFileIsIgnored() throws IOException {
        Path file = directory.resolve(SavedCatalog.FILE);
        SavedCatalog.store(file, CATALOG);
        assertThat(SavedCatalog.load(file)).contains(CATALOG);

        byte[] stored = Files.readAllBytes(file);
        stored[2] ^= 1;
        Files.write(file, stored);
        assertThat(SavedCatalog.load(file)).isEmpty();
    }

    @Test
    void storedCatalogReplacesASavedOneWithAHigherRevision() throws IOException {
        try (TestNodes nodes = TestNodes.replicated(directory, 1, "consensus.storage=wal")) {
            Path file = nodes.node(1).config().dataDirectory().resolve(SavedCatalog.FILE);
            nodes.stop(1);
            SavedCatalog.store(file, CATALOG);
            nodes.start(1);

            TestNodes.await(() -> SavedCatalog.load(file).orElseThrow().getRevision() == 0);
            assertThat(new TestNamespaces(nodes).part(1, LocalCatalog.class).known("shop"))
                    .isEmpty();
        }
    }
}
