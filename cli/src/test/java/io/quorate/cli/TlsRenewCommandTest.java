package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.CertificateValidity;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.local.NodeCertificates;
import io.quorate.cli.tls.CertificateAuthority;
import io.quorate.cli.tls.Renewal;
import io.quorate.support.tls.PemFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TlsRenewCommandTest {
    @TempDir
    Path directory;

    private Path folder;
    private Path tls;
    private String output = "";

    @BeforeEach
    void init() {
        folder = directory.resolve("c");
        tls = folder.resolve("tls");
        assertThat(run("init", folder, "--secure", "--client-port", 0, "--peer-port", 0, "--http-port", 0))
                .as(output)
                .isZero();
    }

    private int run(Object... words) {
        StringWriter text = new StringWriter();
        PrintWriter both = new PrintWriter(text, true);
        int code =
                Main.run(both, both, Arrays.stream(words).map(String::valueOf).toArray(String[]::new));
        both.flush();
        output = text.toString();
        return code;
    }

    private void issue(Duration validity) throws IOException {
        NodeCertificates.issue(tls, "c", validity, 3, id -> List.of("localhost"));
    }

    private X509Certificate certificate(int node) {
        return PemFiles.certificates(tls.resolve(node + ".crt")).get(0);
    }

    private boolean isTrusted(X509Certificate certificate) {
        return PemFiles.certificates(tls.resolve("ca.crt")).stream()
                .anyMatch(authority -> CertificateValidity.signs(authority, certificate));
    }

    @Test
    void expiredCertificatesAreRefusedAtOnceWithTheCommandThatRenewsThem() throws IOException {
        issue(Duration.ofMinutes(-1));
        Path config = folder.resolve("quorate.toml");
        for (Object[] command : List.of(
                new Object[] {"up", "--dir", folder},
                new Object[] {"serve", "--config", config, "--node", 2},
                new Object[] {"config", "check", config, "--node", 2})) {
            assertThat(run(command)).as(output).isEqualTo(ExitCode.USAGE);
            assertThat(output).contains("2.crt expired at", "quorate tls renew --dir " + folder);
        }
        X509Certificate old = certificate(2);
        assertThat(run("tls", "renew", "--dir", folder, "--json")).as(output).isZero();
        assertThat(output).contains("\"state\":\"renewed\"");
        assertThat(isTrusted(old)).isFalse();
        assertThat(run("config", "check", config, "--node", 2)).isZero();
        assertThat(output).doesNotContain("warning");
    }

    @Test
    void configCheckWarnsAheadOfTheDate() throws IOException {
        issue(Duration.ofDays(29));
        assertThat(run("config", "check", folder.resolve("quorate.toml"))).isZero();
        assertThat(output).contains("1.crt expires at", "3.crt expires at", "the authority 'CN=quorate c'");
    }

    @Test
    void everyStepKeepsTheNodesTrustedAndARepeatKeepsTheNewAuthority() throws Exception {
        X509Certificate old = certificate(1);
        assertThat(run("tls", "renew", "--dir", folder, "--prepare", "--days", 90))
                .as(output)
                .isZero();
        X509Certificate handedOut = PemFiles.certificates(tls.resolve("ca.crt")).get(0);
        assertThat(certificate(1)).isEqualTo(old);
        assertThat(run("tls", "renew", "--dir", folder, "--days", 9)).isEqualTo(ExitCode.USAGE);

        new Renewal(tls).install();
        assertThat(isTrusted(old)).isTrue();
        assertThat(isTrusted(certificate(1))).isTrue();

        Path theirs = directory.resolve("theirs.crt");
        new CertificateAuthority("company", Duration.ofDays(90)).writeTo(theirs);
        Files.writeString(tls.resolve("ca.crt"), Files.readString(tls.resolve("ca.crt")) + Files.readString(theirs));
        assertThat(run("tls", "renew", "--dir", folder)).as(output).isZero();
        assertThat(PemFiles.certificates(tls.resolve("ca.crt")))
                .containsExactly(handedOut, PemFiles.certificates(theirs).get(0));
        assertThat(certificate(1).getSubjectAlternativeNames())
                .containsExactlyElementsOf(old.getSubjectAlternativeNames());
        assertThat(tls.resolve("next")).doesNotExist();
    }

    @Test
    void nodesOnSeveralMachinesKeepBothAuthoritiesUntilTheLastStep() {
        Path spread = directory.resolve("spread");
        assertThat(run("init", spread, "--secure", "--host", "a.invalid,b.invalid,c.invalid"))
                .as(output)
                .isZero();
        tls = spread.resolve("tls");
        X509Certificate old = certificate(1);

        assertThat(run("tls", "renew", "--dir", spread)).isEqualTo(ExitCode.USAGE);
        assertThat(output).contains("--prepare");
        assertThat(run("tls", "renew", "--dir", spread, "--prepare")).as(output).isZero();
        assertThat(run("tls", "renew", "--dir", spread, "--finish")).isEqualTo(ExitCode.USAGE);
        assertThat(run("tls", "renew", "--dir", spread)).as(output).isZero();
        assertThat(certificate(1)).isNotEqualTo(old);
        assertThat(isTrusted(old)).isTrue();

        assertThat(run("tls", "renew", "--dir", spread, "--finish")).as(output).isZero();
        assertThat(isTrusted(old)).isFalse();
        assertThat(isTrusted(certificate(1))).isTrue();
    }

    @Test
    void preparedFilesThatHaveExpiredAreNotInstalled() throws IOException {
        new Renewal(tls).prepare("c", Duration.ofMinutes(-1));

        assertThat(run("tls", "renew", "--dir", folder)).as(output).isZero();

        assertThat(certificate(1).getNotAfter().toInstant()).isAfter(Instant.now());
    }

    @Test
    void newKeysKeepThePermissionsOfTheOldOnes() throws IOException {
        Set<PosixFilePermission> forGroup = PosixFilePermissions.fromString("rw-r-----");
        Files.setPosixFilePermissions(tls.resolve("1.key"), forGroup);

        assertThat(run("tls", "renew", "--dir", folder)).as(output).isZero();

        assertThat(Files.getPosixFilePermissions(tls.resolve("1.key"))).isEqualTo(forGroup);
    }
}
