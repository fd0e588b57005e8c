package io.quorate.admin.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.wire.TlsFiles;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OperatorCommandsTest {

    private static final Optional<TlsFiles> TLS =
            Optional.of(new TlsFiles(Optional.empty(), Optional.empty(), Optional.of(Path.of("/tls/ca.pem"))));

    @Test
    void clientsGetAllTheyNeedToReachTheCluster() {
        assertThat(OperatorCommands.access("a:1,b:1", Optional.empty(), true)).isEqualTo(" --endpoints a:1,b:1");
        assertThat(OperatorCommands.access("a:1;reboot", Optional.empty(), true))
                .isEqualTo(" --endpoints 'a:1;reboot'");
        assertThat(OperatorCommands.access("a:1", TLS, true)).isEqualTo(" --endpoints a:1 --tls-trust /tls/ca.pem");
    }

    @Test
    void onlyOperatorsSeeThePathsOfFiles() {
        assertThat(OperatorCommands.access("a:1", TLS, false)).isEqualTo(" --endpoints a:1 --tls");
    }
}
