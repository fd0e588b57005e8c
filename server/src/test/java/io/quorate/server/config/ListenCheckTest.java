package io.quorate.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which ports a node with a certificate may open beyond loopback. No node starts. */
class ListenCheckTest {

    private static final String WITH_CERTIFICATE = """
            [[cluster.members]]
            id = 1
            address = "localhost:7001"
            client_address = "localhost:50051"
            http_address = "localhost:9400"
            [server]
            tls_certificate = "node.crt"
            tls_key = "node.key"
            node_token_file = "node.token"
            """;

    @TempDir
    Path directory;

    private List<Mistake> mistakes(String settings) throws IOException {
        Path file = Files.writeString(directory.resolve("quorate.toml"), WITH_CERTIFICATE);
        return new ConfigReader()
                .read(file, Map.of(), List.of(settings.split(" ", -1)))
                .mistakes();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    server.listen=0.0.0.0:1 | admits everybody
                    server.thrift_listen=db:1 | admits everybody
                    server.bind=0.0.0.0 http.listen=off | admits everybody
                    server.listen=db:1 server.tls_trust=ca server.tls_clients=optional | admits everybody
                    http.listen=db:1 http.tls=true | shows the pages to everybody
                    http.listen=db:1 http.tls=true server.tls_trust=ca | shows the pages to everybody
                    server.bind=0.0.0.0 http.tls=true server.tls_trust=ca | shows the pages to everybody
                    server.bind=0.0.0.0 server.users=users | without encryption; set http.tls
                    """)
    void openPortIsRefusedUntilItIsMeant(String settings, String problem) throws IOException {
        assertThat(mistakes(settings)).singleElement().asString().contains(problem, "server.insecure = true");
        assertThat(mistakes(settings + " server.insecure=true")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "server.listen=db:1 server.users=users",
        "server.listen=db:1 server.tls_trust=ca",
        "server.bind=0.0.0.0 server.tls_trust=ca http.listen=localhost:9400",
        "server.bind=0.0.0.0 server.users=users http.tls=true",
        "server.bind=127.0.0.1"
    })
    void closedPortNeedsNoConsent(String settings) throws IOException {
        assertThat(mistakes(settings)).isEmpty();
    }
}
