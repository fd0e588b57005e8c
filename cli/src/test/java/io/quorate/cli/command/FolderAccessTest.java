package io.quorate.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import io.quorate.cli.Cli;
import io.quorate.cli.local.ClusterFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test begins with a wiped node 3, and adds one reason to doubt that it has lost data. */
class FolderAccessTest {

    private static final NodeId NODE = NodeId.of(3);

    @TempDir
    Path directory;

    @BeforeEach
    void createAClusterWithAWipedNode() throws IOException {
        assertThat(Cli.run("init", directory.toString()).exit()).isZero();
        write(new ClusterFolder(directory).log(NODE), "");
        write(directory.resolve("data/node-2/consensus/segment"), "records");
        assertThat(isWiped()).isTrue();
    }

    @Test
    void aNodeThatFailedToStartIsNotWiped() throws IOException {
        write(directory.resolve("run/node-3.exit"), "");
        assertThat(isWiped()).as("killed").isTrue();

        write(directory.resolve("run/node-3.exit"), "its port is taken");
        assertThat(isWiped()).isFalse();
    }

    @Test
    void aNodeWhoseExitReasonCannotBeReadIsNotWiped() throws IOException {
        Files.createDirectories(directory.resolve("run/node-3.exit"));
        assertThat(isWiped()).isFalse();
    }

    @Test
    void noNodeIsWipedIfTheDataOfAllIsElsewhere() throws IOException {
        Files.move(directory.resolve("data"), directory.resolve("elsewhere"));
        assertThat(isWiped()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"data/node-3", "data/node-3/consensus"})
    void aNodeWhoseDiskIsNotMountedIsNotWiped(String name) throws IOException {
        Path link = directory.resolve(name);
        Path disk = directory.resolve("disk");
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, disk);
        assertThat(isWiped()).isFalse();

        Files.createDirectory(disk);
        assertThat(isWiped()).as("with an empty disk").isTrue();
    }

    private boolean isWiped() {
        return FolderAccess.of(directory).isWiped(NODE);
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
