package io.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class SavedTextTest {

    private static final String TEXT = "name = \"ключ\"\r\n";

    @Test
    void isTheSameInEachEncodingWithAndWithoutAMark() throws Exception {
        List<Charset> encodings = List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);
        for (Charset encoding : encodings) {
            assertThat(SavedText.decode(TEXT.getBytes(encoding))).isEqualTo(TEXT);
            assertThat(SavedText.decode(("\uFEFF" + TEXT).getBytes(encoding))).isEqualTo(TEXT);
            assertThat(SavedText.decode("\uFEFF".getBytes(encoding))).isEmpty();
        }
        assertThat(SavedText.decode(new byte[0])).isEmpty();
    }

    @Test
    void anotherEncodingIsNotGuessed() {
        assertThatThrownBy(() -> SavedText.decode("é = 1".getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(CharacterCodingException.class);
    }
}
