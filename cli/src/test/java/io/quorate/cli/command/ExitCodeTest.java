package io.quorate.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ExitCodeTest {

    @Test
    void systemdStartsANodeAgainUnlessAPersonMustActFirst() throws IOException {
        assertThat(Files.readAllLines(Path.of("../deploy/systemd/quorate@.service")))
                .contains("Restart=on-failure")
                .contains("RestartPreventExitStatus=" + ExitCode.USAGE + " " + ExitCode.NEEDS_OPERATOR);
    }
}
