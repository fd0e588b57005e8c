package io.quorate.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.cli.kv.KvCommandGroup;
import io.quorate.kv.protocol.KvTls;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class CredentialsTest {

    @TempDir
    Path directory;

    private final ConnectionOptions options = new ConnectionOptions();

    private Optional<FolderAccess> secureFolder() {
        assertThat(Cli.run("init", directory.toString(), "--secure", "--nodes=1")
                        .exit())
                .isZero();
        return Optional.of(FolderAccess.of(directory));
    }

    @Test
    void aCertificateDoesNotDropTheAuthorityOfTheFolder() {
        options.tlsCertificate = directory.resolve("tls/1.crt");
        options.tlsKey = directory.resolve("tls/1.key");
        Credentials credentials = new Credentials(options, secureFolder(), Map.of());
        assertThat(credentials.security().tls().flatMap(KvTls::trust)).contains(directory.resolve("tls/ca.crt"));
        assertThat(credentials.warnings())
                .singleElement()
                .asString()
                .startsWith("--tls-certificate does not identify you");
    }

    @Test
    void aTokenInTheEnvironmentIsSentOrReported() {
        Credentials credentials = new Credentials(options, secureFolder(), Map.of("QUORATE_TOKEN", "mine"));
        assertThat(credentials.warnings()).singleElement().asString().startsWith("QUORATE_TOKEN has no effect");
        options.directory = directory;
        assertThat(credentials.warnings()).isEmpty();
        assertThat(credentials.security().token().orElseThrow().secret()).isEqualTo("mine");
    }

    @Test
    void plainTokensNeedAToken() {
        options.plainToken = true;
        assertThat(new Credentials(options, Optional.empty(), Map.of()).warnings())
                .containsExactly("--plain-token has no effect without a token");
    }

    @Test
    void variablesThatSeemMeantForAClientAreReported() {
        Map<String, String> environment = Map.of(
                "QUORATE_ENDPOINT",
                "",
                "QUORATE_CF",
                "",
                "QUORATE_DIR",
                "",
                "QUORATE_UID",
                "",
                "QUORATE_VERSION",
                "",
                "QUORATE_LOG_LEVEL",
                "",
                "QUORATE_LIB",
                "");
        CommandLine kv = new CommandLine(KvCommandGroup.class);
        CommonOptions.addTo(kv);
        assertThat(Variables.misspelled(environment, kv.getCommandSpec()))
                .containsExactly(
                        "QUORATE_CF has no effect: use the option --cf",
                        "QUORATE_ENDPOINT has no effect: did you mean QUORATE_ENDPOINTS?");
    }
}
