package io.quorate.server.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.peer.TestPeers;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenPortsTest {
    @Test
    void wildcardHostIsAdvertisedAsTheHostThatPeersUse(@TempDir Path directory) throws IOException {
        OpenPorts ports = new OpenPorts(new TestPeers(directory).config(1));

        assertThat(ports.advertised("0.0.0.0:5")).isEqualTo("db1:5");
        assertThat(ports.advertised("10.0.0.2:7")).isEqualTo("10.0.0.2:7");
    }
}
