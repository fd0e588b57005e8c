package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.peer.TestPeers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoopbackHostCheckTest {
    @Test
    void nodeThatOnlyItsOwnMachineReachesIsWarned(@TempDir Path directory) throws IOException {
        TestPeers peers = new TestPeers(directory);
        assertThat(LoopbackHostCheck.problem(peers.config(1))).isEmpty();
        Path file = directory.resolve("quorate.toml");
        Files.writeString(file, Files.readString(file).replace("db1:1", "localhost:1"));

        assertThat(LoopbackHostCheck.problem(peers.config(1)).orElseThrow())
                .contains("127.0.0.1")
                .contains("transport.grpc.bind");
        assertThat(LoopbackHostCheck.problem(peers.config(1, "transport.grpc.bind=0.0.0.0")))
                .isEmpty();
    }
}
