package io.quorate.kv.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.HostPort;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSecurity;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy that cannot reach its node answers in HTTP, without a gRPC status. */
@Timeout(120)
class ProxyErrorTest {
    private static final int PREFACE_BYTES = 24;
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;

    @ParameterizedTest
    @ValueSource(strings = {"502", "503"})
    void callEndsThoughTheConnectionStaysOpen(String status) throws Exception {
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            GrpcConnection client = new GrpcConnection(
                    new HostPort(proxy.getInetAddress().getHostAddress(), proxy.getLocalPort()).toString(),
                    KvSecurity.NONE);
            client.prepare();
            try (Socket socket = proxy.accept()) {
                new Thread(() -> answerEveryRequest(socket, status), "proxy").start();

                assertPingFails(client, status);
                // The channel is ready now, so this call also opens the shared stream.
                assertPingFails(client, status);
            } finally {
                client.close();
            }
        }
    }

    private static void assertPingFails(GrpcConnection client, String status) throws Exception {
        KvFailure failure = client.call(KvMethod.PING, KvMethod.PING.request(), TimeUnit.HOURS.toNanos(1))
                .handle((reply, why) -> KvFailure.of(why))
                .get();
        assertThat(failure.detail().getCode()).isEqualTo("UNAVAILABLE");
        assertThat(failure).hasMessageContaining(status);
    }

    private static void answerEveryRequest(Socket socket, String status) {
        try {
            send(socket, SETTINGS, 0, 0, "");
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(PREFACE_BYTES);
            while (true) {
                int stream = awaitFrame(in, HEADERS);
                // In HPACK: the header :status, with a value of three bytes.
                send(socket, HEADERS, END_HEADERS, stream, "\b\3" + status);
                send(socket, DATA, END_STREAM, stream, "no upstream");
            }
        } catch (IOException closed) {
            // The test has closed the socket.
        }
    }

    /** Skips to the next frame of a type, and returns its stream. */
    private static int awaitFrame(DataInputStream in, int type) throws IOException {
        while (true) {
            int lengthAndType = in.readInt();
            in.skipNBytes(1);
            int stream = in.readInt();
            in.skipNBytes(lengthAndType >>> 8);
            if ((lengthAndType & 0xff) == type) {
                return stream;
            }
        }
    }

    private static void send(Socket socket, int type, int flags, int stream, String payload) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(9 + payload.length())
                        .putInt(payload.length() << 8 | type)
                        .put((byte) flags)
                        .putInt(stream)
                        .put(payload.getBytes(StandardCharsets.US_ASCII))
                        .array());
    }
}
