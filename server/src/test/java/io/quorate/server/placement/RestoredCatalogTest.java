package io.quorate.server.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.ClusterId;
import io.quorate.api.NodeId;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupOrigin;
import io.quorate.runtime.backup.BackupWriter;
import io.quorate.runtime.backup.StagedFile;
import io.quorate.server.config.ConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredCatalogTest {
    @TempDir
    static Path directory;

    private static BackupFile backup;
    private final NamespaceCatalog.Builder saved = NamespaceCatalog.newBuilder();

    @BeforeAll
    static void saveABackup() throws IOException {
        Path file = directory.resolve("backup");
        try (StagedFile staged = new StagedFile(file)) {
            BackupWriter.save(BackupOrigin.ofServer(new ClusterId("old"), NodeId.of(1)), "raft", out -> 1, staged);
        }
        backup = BackupFile.open(file, done -> {});
    }

    private Namespace.Builder add(Integer... nodes) {
        int group = saved.getNamespacesCount() + 1;
        return saved.addNamespacesBuilder()
                .setName("n" + group)
                .setId(group)
                .setGroup(group)
                .setEngine("raft")
                .setReady(true)
                .addAllNodes(List.of(nodes));
    }

    private RestoredCatalog onto(String... zones) throws IOException {
        StringBuilder toml = new StringBuilder();
        for (int i = 0; i < zones.length; i++) {
            toml.append(
                    "[[cluster.members]]%nid = %1$s%naddress = 'localhost:700%1$s'%nclient_address = 'localhost:800%1$s'%nzone = '%2$s'%n"
                            .formatted(i + 1, zones[i]));
        }
        Path file = Files.writeString(directory.resolve("quorate.toml"), toml);
        return new RestoredCatalog(
                saved.build(),
                new ClusterId("new"),
                new ConfigReader().readFile(file, Map.of()).members());
    }

    private List<Integer> nodesOf(Namespace.Builder entry, String... zones) throws IOException {
        return onto(zones).bringBack(entry.build(), "raft", backup).getNodesList();
    }

    @Test
    void aNamespaceKeepsItsNodesUnlessTheyAreGoneOrShareAZone() throws IOException {
        assertThat(nodesOf(add(2, 3, 4), "a", "a", "a", "a")).containsExactly(2, 3, 4);
        assertThat(nodesOf(add(2, 3, 4), "a", "b", "c", "c")).hasSize(3).contains(1, 2);
        assertThat(nodesOf(add(3, 6, 7), "a", "a", "a")).containsExactly(1, 2, 3);
        assertThat(nodesOf(add(1, 2, 3, 4, 5), "a", "a", "a", "a")).hasSize(3);
        assertThat(nodesOf(add(1, 2, 3), "a", "a")).hasSize(1);
    }

    @Test
    void thoseThatComeBackFollowThoseLeftBehind() throws IOException {
        Namespace back = add(1).putPorts("resp", 6400).build();
        add(1).setReady(false);
        add(1).setEnding(true);
        RestoredCatalog catalog = onto("a");

        assertThat(catalog.bringBack(back, "raft", backup).getPortsMap()).containsEntry("resp", 6400);
        assertThat(catalog.build().getNamespacesList())
                .extracting(Namespace::getName, Namespace::getGroup, Namespace::getReady)
                .containsExactly(tuple("n2", 2, true), tuple("n1", 4, false));
    }
}
