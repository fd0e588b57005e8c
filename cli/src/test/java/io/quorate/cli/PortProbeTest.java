package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class PortProbeTest {

    @Test
    @EnabledOnOs(OS.LINUX)
    void aProbeThatGetsThePortOfAServerNeitherFindsNorHindersIt() throws IOException {
        InetSocketAddress address = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), UnusedPorts.find(1).get(0));
        Socket unlucky = new Socket();
        unlucky.bind(address);
        assertThat(PortProbe.accepts(address, unlucky)).isFalse();

        try (ServerSocket server = new ServerSocket()) {
            server.bind(address);
            assertThat(PortProbe.accepts(address)).isTrue();
        }
    }
}
