package io.quorate.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerOutputTest {

    @TempDir
    Path directory;

    private Path output(String text) throws IOException {
        return Files.writeString(directory.resolve("node-2.log"), text);
    }

    @Test
    void reasonOfAnExitIsTheRecordedOne() throws IOException {
        ClusterFolder folder = new ClusterFolder(directory);
        NodeId node = NodeId.of(2);
        assertThat(folder.exitReason(node)).as("never started").isEmpty();

        Path recorded = Files.createDirectories(directory.resolve("run")).resolve("node-2.exit");
        ExitReason.prepare(recorded);
        assertThat(folder.exitReason(node)).as("killed").isEmpty();
        Files.writeString(recorded, "storage failed\n");
        assertThat(folder.exitReason(node)).contains("storage failed");
    }

    @Test
    void onlyTheEndOfALongFileIsRead() throws IOException {
        String line = "x".repeat(99) + "\n";
        Path file = output(line.repeat(10_000) + "a\nb\nc\nd\ne\nf\n");
        assertThat(ServerOutput.lastLines(file).lines()).containsExactly("b", "c", "d", "e", "f");
    }
}
