package io.quorate.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerOutputTest {

    private static final String STARTED = "node 2 of cluster c serves clients at localhost:1\n";

    @TempDir Path directory;

    private Path output(String text) throws IOException {
        return Files.writeString(directory.resolve("node-2.log"), text);
    }

    @Test
    void reasonIsThatOfTheLastServer() throws IOException {
        String stopped = "quorate: node 2 has stopped, start it again: storage failed: disk\n";
        assertThat(
                        ServerOutput.reasonOfOlderBuild(
                                output(STARTED + stopped + "12:00 INFO node 2 has stopped\n")))
                .contains("storage failed: disk");
        assertThat(
                        ServerOutput.reasonOfOlderBuild(
                                output(STARTED + stopped + STARTED + "12:01 INFO killed\n")))
                .isEmpty();
        assertThat(
                        ServerOutput.reasonOfOlderBuild(
                                output(STARTED + "quorate: corrupt: 1.wal at offset 0\n")))
                .contains("corrupt: 1.wal at offset 0");
        assertThat(ServerOutput.reasonOfOlderBuild(directory.resolve("none"))).isEmpty();
    }

    @Test
    void aRecordedReasonTakesPrecedenceOverTheLog() throws IOException {
        ClusterFolder folder = new ClusterFolder(directory);
        NodeId node = NodeId.of(2);
        Files.createDirectories(directory.resolve("log"));
        Files.writeString(folder.log(node), STARTED + "quorate: from the log\n");
        assertThat(folder.exitReason(node)).contains("from the log");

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
