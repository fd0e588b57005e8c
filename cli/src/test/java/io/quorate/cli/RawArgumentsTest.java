package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.cli.command.ByteText;
import io.quorate.cli.command.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RawArgumentsTest {

    @TempDir
    Path directory = Path.of("");

    @Test
    void whatTheLocaleDoesNotKnowIsReadFromTheSystem() throws IOException {
        Path commandLine = directory.resolve("cmdline");
        Files.write(commandLine, "java\0-cp\0x\0Main\0put\0\0ключ\0".getBytes(UTF_8));
        assertThat(RawArguments.of(commandLine, "put", "", "\uFFFD".repeat(8))).containsExactly("put", "", "ключ");
        Files.write(commandLine, new byte[] {'a', 0, (byte) 0xFF, 0});
        String[] bytes = RawArguments.of(commandLine, "\uFFFD");
        assertThat(ByteText.bytes(bytes[0])).containsExactly(0xFF);
    }

    @Test
    void nothingUnknownIsTaken() {
        Path none = directory.resolve("nosuch");
        assertThat(RawArguments.of(none, "put", "ключ")).containsExactly("put", "ключ");
        assertThatThrownBy(() -> RawArguments.of(none, "put", "\uFFFD"))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("LC_ALL");
    }
}
