package io.quorate.bench.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Closer;
import io.quorate.api.HostPort;
import io.quorate.bench.Arguments;
import io.quorate.bench.setup.NetworkOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Only lower bounds of times are asserted, which no slow machine breaks. */
class LinkEmulatorTest {

    private final Closer closer = Closer.create();

    private record Connection(Socket near, Socket far) {}

    private final class Link {
        private final ServerSocket second;
        private final HostPort route;

        /** From node 1 to node 2 of three. */
        Link(String options) throws IOException {
            second = closer.register(new ServerSocket(0, 5, InetAddress.getLoopbackAddress()));
            String address = "localhost:" + second.getLocalPort();
            LinkEmulator links = new LinkEmulator(
                    Arguments.parse(new NetworkOptions(), options).check(3),
                    List.of(address, address, address),
                    closer);
            route = HostPort.parse(links.connect(1).get(1));
        }

        Connection open() throws IOException {
            Socket near = closer.register(new Socket(route.host(), route.port()));
            return new Connection(near, closer.register(second.accept()));
        }
    }

    @AfterEach
    void close() throws IOException {
        closer.close();
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }

    @Test
    void eachDirectionTakesHalfTheRoundTripOfItsPair() throws IOException {
        Connection connection = new Link("--rtt=1-2=100ms,0").open();

        for (List<Socket> ends :
                List.of(List.of(connection.near(), connection.far()), List.of(connection.far(), connection.near()))) {
            long begin = System.nanoTime();
            ends.get(0).getOutputStream().write(7);
            assertThat(ends.get(1).getInputStream().read()).isEqualTo(7);
            assertThat(since(begin)).isGreaterThanOrEqualTo(Duration.ofMillis(50));
        }
    }

    @Test
    void connectionsShareTheBandwidthAndDeliverAllBeforeTheyClose() throws IOException {
        Link link = new Link("--rtt=2ms --bandwidth=8Mbit/s");
        List<Connection> connections = List.of(link.open(), link.open());
        byte[] bytes = new byte[150_000];
        new Random(1).nextBytes(bytes);

        long begin = System.nanoTime();
        List<CompletableFuture<Void>> senders = connections.stream()
                .map(each ->
                        CompletableFuture.runAsync(() -> sendAndClose(each, bytes), task -> new Thread(task).start()))
                .toList();
        for (Connection connection : connections) {
            assertThat(connection.far().getInputStream().readAllBytes()).isEqualTo(bytes);
        }

        assertThat(since(begin)).isGreaterThanOrEqualTo(Duration.ofMillis(300));
        senders.forEach(CompletableFuture::join);
    }

    private static void sendAndClose(Connection connection, byte[] bytes) {
        try (Socket socket = connection.near()) {
            socket.getOutputStream().write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aNodeThatIsDownClosesTheConnection() throws IOException {
        Link link = new Link("--rtt=2ms");
        link.second.close();

        try (Socket near = new Socket(link.route.host(), link.route.port())) {
            assertThat(near.getInputStream().read()).isEqualTo(-1);
        }
    }
}
