package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.process.UnusedPorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StrayConnectionsTest {

    private final Logger grpc = Logger.getLogger("io.grpc.netty");
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final Handler handler = new StreamHandler(log, new SimpleFormatter());

    @Test
    void eachPortLogsOneLineForManyHealthChecks(@TempDir Path folder) throws IOException {
        List<Integer> ports = UnusedPorts.find(3);
        grpc.addHandler(handler);
        try (Replica _ = Replica.builder(
                        NodeId.of(1), Member.voters("127.0.0.1:" + ports.get(0)), folder, new RemoteCounter(0))
                .engine("raft")
                .transport("grpc")
                .admin("127.0.0.1:" + ports.get(1))
                .clientPort("127.0.0.1:" + ports.get(2))
                .start()) {
            for (int i = 0; i < 30; i++) {
                check(ports.get(i % 3));
            }
        } finally {
            grpc.removeHandler(handler);
        }

        handler.flush();
        assertThat(log.toString(UTF_8).lines())
                .noneMatch(line -> line.contains("Transport failed") || line.startsWith("\tat "))
                .filteredOn(line -> line.contains("has broken the protocol"))
                .hasSize(3);
    }

    private static void check(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write("GET /health HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
            socket.getInputStream().readAllBytes();
        }
    }
}
