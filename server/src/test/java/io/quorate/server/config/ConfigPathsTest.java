package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.config.reader.ConfigPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigPathsTest {

    @TempDir
    Path directory;

    private Path folder;
    private Path workingDirectory;

    @BeforeEach
    void makeFolders() throws IOException {
        directory = directory.toRealPath();
        folder = Files.createDirectories(directory.resolve("here"));
        workingDirectory = Files.createDirectories(directory.resolve("there"));
    }

    private MisplacedData paths(Path config, String text) throws IOException {
        Files.writeString(config, text);
        return new MisplacedData(config, text, workingDirectory);
    }

    /** The paths of a config that 0.1.0 wrote for the folder {@code original}. */
    private MisplacedData writtenFor(Path original) throws IOException {
        return paths(
                folder.resolve("quorate.toml"),
                "# Start a node:  quorate serve --config " + original + "/quorate.toml --node 1\n# Every key\n");
    }

    private static void begin(Path data) throws IOException {
        Files.createDirectories(data.resolve("node-1/kv"));
    }

    @Test
    void relativePathsAreRelativeToTheFileByEachLinkToIt() throws IOException {
        MisplacedData paths = paths(folder.resolve("quorate.toml"), "");
        assertThat(paths.resolve("data")).isEqualTo(folder.resolve("data").toString());
        assertThat(paths.resolve("./x/../../data"))
                .isEqualTo(directory.resolve("data").toString());
        assertThat(ConfigPaths.of(paths.config()).resolve("users").toString()).isEqualTo(folder + "/users");
        assertThat(paths.resolve("/data")).isEqualTo("/data");

        Path link = Files.createSymbolicLink(workingDirectory.resolve("link"), folder);
        assertThat(Path.of(paths(link.resolve("quorate.toml"), "").resolve("../data")))
                .isEqualTo(directory.resolve("data"));
        Path fileLink = workingDirectory.resolve("linked.toml");
        Files.createSymbolicLink(fileLink, Path.of("link/quorate.toml"));
        assertThat(Path.of(paths(fileLink, "").resolve("data")).getParent().toRealPath())
                .isEqualTo(folder);
    }

    @Test
    void dataInTheWorkingDirectoryAreRefusedWithThePathToWrite() throws IOException {
        MisplacedData paths = paths(folder.resolve("quorate.toml"), "");
        Path old = workingDirectory.resolve("data");
        begin(old);

        assertRefused(paths, "data", old);
        assertThat(paths.resolve(old.toString())).isEqualTo(old.toString());

        begin(folder.resolve("data"));
        assertThatThrownBy(() -> paths.resolve("data"))
                .hasMessageContaining("move the current folder of each node")
                .hasMessageNotContaining("write data_dir");
    }

    @Test
    void aCopiedConfigNeverTakesTheDataOfItsOriginal() throws IOException {
        Path original = directory.resolve("original");
        begin(original.resolve("data"));
        MisplacedData paths = writtenFor(original);
        assertThat(paths.resolve(original + "/data"))
                .as("a config that has moved")
                .isEqualTo(original + "/data");

        Files.writeString(original.resolve("quorate.toml"), "");
        assertThatThrownBy(() -> paths.resolve(original + "/data"))
                .hasMessageContaining("from which this config was copied");
    }

    private static void assertRefused(MisplacedData paths, String given, Path advised) {
        assertThatThrownBy(() -> paths.resolve(given))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("write data_dir = \"" + advised + "\"");
    }

    @Test
    void theSameDataByAnotherPathAreNotRefused() throws IOException {
        begin(folder.resolve("data"));
        Files.createSymbolicLink(workingDirectory.resolve("data"), folder.resolve("data"));

        assertThat(paths(folder.resolve("quorate.toml"), "").resolve("data")).isEqualTo(folder + "/data");
        assertThat(writtenFor(folder).resolve(folder + "/data")).isEqualTo(folder + "/data");
    }

    @Test
    void dataOfAnotherConfigInTheWorkingDirectoryAreLeftAlone() throws IOException {
        Path other = Files.writeString(workingDirectory.resolve("other.toml"), "");
        begin(workingDirectory.resolve("data"));
        new NodeFolder(workingDirectory.resolve("data/node-1")).startedBy(other);
        assertThat(paths(folder.resolve("quorate.toml"), "").resolve("data")).isEqualTo(folder + "/data");
    }

    @Test
    void aNewClusterNeverTakesDataInTheWorkingDirectory() throws IOException {
        begin(workingDirectory.resolve("data"));
        Files.writeString(workingDirectory.resolve("users"), "");
        MisplacedData paths = paths(folder.resolve("quorate.toml"), ConfigReader.RELATIVE_PATHS);
        assertThat(paths.resolve("data")).isEqualTo(folder + "/data");
        assertThat(ConfigPaths.of(paths.config()).resolve("users").toString()).isEqualTo(folder + "/users");
    }

    @Test
    void onlyFoldersOfNodesAreData() throws IOException {
        Path data = Files.createDirectories(workingDirectory.resolve("data"));
        Files.writeString(data.resolve("node-1.tgz"), "");
        Files.writeString(data.resolve("node-2"), "");
        Files.createDirectories(data.resolve("node-exporter/textfile"));
        assertThat(paths(folder.resolve("quorate.toml"), "").resolve("data")).isEqualTo(folder + "/data");
    }

    @Test
    void dataThatWereMovedOrCopiedWithTheConfigAreRefusedWithThePathToWrite() throws IOException {
        Path original = directory.resolve("original");
        Path moved = folder.resolve("data");
        MisplacedData paths = writtenFor(original);
        begin(moved);

        assertRefused(paths, original + "/data", moved);
        assertThat(paths.resolve(moved.toString())).isEqualTo(moved.toString());
        assertThat(paths.resolve("/disk/data")).isEqualTo("/disk/data");

        begin(original.resolve("data"));
        assertRefused(paths, original + "/data", moved);
    }

    @Test
    void aConfigThatAloneWasCopiedGoesOnWithItsData() throws IOException {
        Path original = directory.resolve("original");
        begin(original.resolve("data"));

        assertThat(writtenFor(original).resolve(original + "/data")).isEqualTo(original + "/data");
    }
}
