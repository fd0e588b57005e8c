package io.quorate.kv.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KvTokenTest {

    @TempDir
    Path directory;

    @Test
    void aFileMayBeSavedAsWindowsDoes() throws IOException {
        Path file = directory.resolve("token");
        for (Charset encoding : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Files.write(file, "\uFEFF\r\nalice.secret\r\n\r\n".getBytes(encoding));
            assertThat(KvToken.read(file).secret()).isEqualTo("alice.secret");
        }
        for (String none : List.of("", "two words", "schlüssel")) {
            Files.write(file, none.getBytes(StandardCharsets.ISO_8859_1));
            assertThatThrownBy(() -> KvToken.read(file)).hasMessage("token file " + file + " holds no token");
        }
    }
}
