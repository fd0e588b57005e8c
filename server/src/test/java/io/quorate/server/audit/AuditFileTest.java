package io.quorate.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.config.AuditConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditFileTest {

    @TempDir
    private Path directory;

    @Test
    void cutLineIsEndedAndAFullFileIsKeptOnce() throws IOException {
        Path path = Files.writeString(directory.resolve("audit"), "cut");
        AuditFile file = new AuditFile(new AuditConfig(path, false, 8));
        file.append(List.of("1", "2"));
        assertThat(Files.readAllLines(path)).containsExactly("cut", "1", "2");
        file.append(List.of("3"));
        assertThat(Files.readAllLines(path)).containsExactly("3");
        assertThat(Files.readAllLines(directory.resolve("audit.1"))).containsExactly("cut", "1", "2");
    }
}
