package io.quorate.admin.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.HostPort;
import java.net.Socket;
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

            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }
}
