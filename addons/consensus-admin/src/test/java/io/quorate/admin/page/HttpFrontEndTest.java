package io.quorate.admin.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.HostPort;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HttpFrontEndTest {

    @Test
    void clientThatNeverEndsItsRequestIsDisconnected() throws Exception {
        try (HttpFrontEnd http = new HttpFrontEnd(
                        "localhost:0", Optional.empty(), request -> Reply.text(200, ""), Duration.ofMillis(50));
                Socket client = new Socket(
                        "localhost",
                        HostPort.findLenient(http.address()).orElseThrow().port())) {
            client.setSoTimeout(60_000);
            client.getOutputStream().write("GET / HT".getBytes(StandardCharsets.US_ASCII));

            assertThat(isDisconnected(client)).isTrue();
        }
    }

    /** A connection that is closed before its bytes were read ends with a reset. */
    private static boolean isDisconnected(Socket client) throws IOException {
        try {
            return client.getInputStream().read() < 0;
        } catch (SocketException reset) {
            return true;
        }
    }
}
