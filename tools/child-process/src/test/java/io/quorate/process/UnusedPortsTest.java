package io.quorate.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnusedPortsTest {

    @Test
    void noOtherProcessCanClaimTheSliceOfAFoundPort() throws IOException {
        for (int port : UnusedPorts.find(UnusedPorts.SLICE + 1)) {
            int first = port - port % UnusedPorts.SLICE;
            assertThatThrownBy(() -> new DatagramSocket(first, InetAddress.getLoopbackAddress()).close())
                    .isInstanceOf(BindException.class);
        }
    }

    @Test
    void aServerCanListenAtThePortThatClaimsASlice() throws IOException {
        int port = UnusedPorts.find(1).get(0);
        int first = port - port % UnusedPorts.SLICE;
        new ServerSocket(first, 1, InetAddress.getLoopbackAddress()).close();
    }

    @Test
    void serversCanListenAtAll() throws IOException {
        List<Integer> ports = UnusedPorts.find(100);
        assertThat(ports).hasSize(100).doesNotHaveDuplicates().allMatch(port -> port < 32_768);
        for (int port : ports) {
            new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        }
    }

    @Test
    void portsAreNotFoundAgainBeforeTheirServersStart() throws IOException {
        List<Integer> first = UnusedPorts.find(1_000);
        assertThat(UnusedPorts.find(1_000)).doesNotContainAnyElementsOf(first);
    }

    @Test
    void noPortIsFoundBesideARunningServer() throws IOException {
        int taken = UnusedPorts.find(1).get(0);
        try (ServerSocket server = new ServerSocket(taken, 1, InetAddress.getLoopbackAddress())) {
            int slice = server.getLocalPort() / UnusedPorts.SLICE;
            UnusedPorts.find(5 * UnusedPorts.SLICE);
            UnusedPorts.continueAt(slice);
            assertThat(UnusedPorts.find(1).get(0) / UnusedPorts.SLICE).isNotEqualTo(slice);
        }
    }
}
