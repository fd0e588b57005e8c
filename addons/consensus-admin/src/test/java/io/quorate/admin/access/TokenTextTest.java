package io.quorate.admin.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class TokenTextTest {
    private static final Pattern FORM = Pattern.compile("([A-Za-z0-9_-]{1,64})\\.[A-Za-z0-9_-]{43}");

    private static void assertReadAsByItsForm(String text) {
        Matcher form = FORM.matcher(text);
        assertThat(TokenText.name(text))
                .as(text)
                .isEqualTo(form.matches() ? Optional.of(form.group(1)) : Optional.empty());
    }

    @Test
    void nameAndSecretHaveTheirLengths() {
        for (int name = 0; name <= 66; name++) {
            for (int secret = 0; secret <= 45; secret++) {
                assertReadAsByItsForm("n".repeat(name) + "." + "s".repeat(secret));
            }
        }
    }

    @Test
    void eachPlaceTakesOnlyItsOwnLetters() {
        String token = TokenText.make("ann");
        for (int at = 0; at < token.length(); at++) {
            for (char letter = 0; letter < 0x120; letter++) {
                assertReadAsByItsForm(token.substring(0, at) + letter + token.substring(at + 1));
            }
        }
    }
}
