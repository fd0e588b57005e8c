package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An admin port with the certificates of {@code quorate init}, and tokens of {@code quorate token}. */
@Tag("slow")
class ApplicationSecurityTest {

    @TempDir
    private Path folder;

    private Application app;

    @BeforeEach
    void create() throws IOException {
        app = new Application(folder);
    }

    @AfterEach
    void stop() {
        app.close();
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    private void init(String name) {
        assertThat(Cli.run("init", file(name), "--name", "seats", "--secure").exit())
                .isZero();
    }

    private void start(Map<String, String> more) {
        init("a");
        Map<String, String> settings = new HashMap<>(more);
        settings.put("tls_certificate", file("a/tls/{node}.crt"));
        settings.put("tls_key", file("a/tls/{node}.key"));
        app.start(1, app.builder(1, 1).admin(app.adminPort(1), settings));
    }

    private String[] as(String authority, String certificate) {
        return new String[] {
            "--tls-trust", file(authority + "/tls/ca.crt"),
            "--tls-certificate", file(certificate + ".crt"),
            "--tls-key", file(certificate + ".key")
        };
    }

    @Test
    void knowsCallersByTokensAndCertificates() throws Exception {
        start(Map.of("users", file("a/users"), "tls_trust", file("a/tls/ca.crt"), "tls_clients", "optional"));
        String trust = file("a/tls/ca.crt");

        app.done(1, "cluster members --tls-trust", trust, "--token-file", file("a/tokens/admin.token"));
        assertThat(app.at(1, "cluster members --tls-trust", trust).err())
                .contains("a token or a certificate is needed");
        assertThat(app.at(1, "cluster members", as("a", "a/tls/2")).err())
                .contains("needs the role admin, and nodes has node");
        assertThat(app.await(1, "cluster members --timeout 1", "TLS").exit()).isNotZero();

        Cli.run("token", "new", "eve", "--role", "admin", "--users", file("a/users"), "--token-file", file("eve"));
        app.await(1, "cluster members --tls-trust", "members at version", trust, "--token-file", file("eve"));
    }

    @Test
    void needsACertificateOfItsAuthority() {
        start(Map.of("tls_trust", file("a/tls/ca.crt")));
        init("b");

        app.done(1, "cluster members", as("a", "a/tls/2"));
        assertThat(app.at(1, "cluster members --timeout 1", as("a", "b/tls/2")).exit())
                .isNotZero();
        assertThat(app.at(1, "cluster members --timeout 1 --tls-trust", file("a/tls/ca.crt"))
                        .exit())
                .isNotZero();
    }

    @Test
    void takesANewCertificateWhileItRuns() throws Exception {
        start(Map.of());
        init("b");
        for (String name : List.of("tls/1.key", "tls/1.crt")) {
            Files.move(
                    folder.resolve("b").resolve(name),
                    folder.resolve("a").resolve(name),
                    StandardCopyOption.REPLACE_EXISTING);
        }

        app.await(1, "cluster members --timeout 2 --tls-trust", "members at version", file("b/tls/ca.crt"));
    }
}
