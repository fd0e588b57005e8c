package io.quorate.cli.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Cli;
import io.quorate.cli.command.ByteText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What people type is what is stored, and comes out as it went in. */
@Tag("slow")
class TypingTest extends StandaloneNode {

    @ParameterizedTest
    @ValueSource(strings = {"@file", "@@", "-h", "--help", "--", "-", "-5", "--new", "--x=y", ""})
    void anyWordIsAValue(String word) {
        assertThat(kv("put", "k", word).exit()).isZero();
        assertThat(kv("get", "k").out()).isEqualTo(word + System.lineSeparator());
    }

    @ParameterizedTest
    @ValueSource(strings = {"@file", "-h", "--help", "-5", "--json", "ключ"})
    void anyWordIsAKey(String word) {
        assertThat(kv("put", "--", word, "1").exit()).isZero();
        assertThat(kv("list").out()).isEqualTo(word + System.lineSeparator());
        assertThat(kv("get", "--", word).out()).isEqualTo("1" + System.lineSeparator());
        assertThat(kv("delete", "--", word).exit()).isZero();
        assertThat(kv("list").out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--json", "--cf=x", "--hex"})
    void optionTakesThePlaceOfNoWordThatIsMissing(String option) {
        kv("put", "k", "1");
        assertThat(kv("put", "k", option).exit()).isEqualTo(2);
        assertThat(kv("list").lines()).containsExactly("k");
        assertThat(kv("get", "k").lines()).containsExactly("1");
        assertThat(kv("put", "--", "k", option).exit()).isZero();
        assertThat(kv("get", "k").lines()).containsExactly(option);
    }

    @Test
    void optionsMayStandAnywhereAroundKeys() {
        assertThat(kv("put", "a", "--cf", "default", "1", "--json").json()).containsKey("version");
        assertThat(kv("put", "a", "--json", "2").json()).containsKey("version");
        assertThat(kv("get", "--jsn", "a").exit()).isEqualTo(2);
        assertThat(kv("get", "a").lines()).containsExactly("2");
        assertThat(kv("get", "--help").out()).contains("Usage: ");
        assertThat(kv("put", "--json", "a").exit()).isEqualTo(2);
        assertThat(kv("put", "--nosuch", "a", "1").exit()).isEqualTo(2);
    }

    @Test
    void emptyWordNeverDeletesMoreThanOneKey() throws IOException {
        kv("put", "a", "1");
        kv("put", "b", "1");
        for (List<String> range : List.of(List.of("", ""), List.of("a", ""), List.of("", "b"), List.of(""))) {
            List<String> words = new ArrayList<>(List.of("delete-range"));
            words.addAll(range);
            assertThat(kv(words.toArray(new String[0])).exit())
                    .as(range.toString())
                    .isEqualTo(2);
            Path file = directory.resolve("transaction");
            Files.writeString(file, "delete-range \"" + String.join("\" \"", range) + "\"");
            assertThat(kv("commit", file.toString()).exit())
                    .as(range.toString())
                    .isEqualTo(2);
        }
        assertThat(kv("delete-range").exit()).isEqualTo(2);
        assertThat(kv("delete-range", "-v", "z").exit()).isEqualTo(2);
        assertThat(kv("delete-range", "--all", "a").exit()).isEqualTo(2);
        assertThat(kv("list").lines()).containsExactly("a", "b");
        assertThat(kv("delete-range", "--all").exit()).isZero();
        assertThat(kv("list").lines()).isEmpty();
    }

    @Test
    void bytesThatAreNoTextComeOutAsTheyWentIn() {
        byte[] bytes = {(byte) 0xFF, (byte) 0xFE, 0, (byte) 0xC3};
        assertThat(kv("--hex", "put", "6b", "fffe00c3").exit()).isZero();
        assertThat(ByteText.bytes(kv("get", "k").out())).isEqualTo(bytes);
        assertThat(kv("get", "k", "--json").json()).containsEntry("value", null).containsEntry("valueHex", "fffe00c3");
        assertThat(kv("range", "--json").out()).contains("\"value\":null,\"valueHex\":\"fffe00c3\"");
        assertThat(kv("watch", "--from", "1", "--limit", "1", "--json").json())
                .containsEntry("deleted", false)
                .containsEntry("valueHex", "fffe00c3");
        assertThat(kv("put", ByteText.of(bytes), "1").exit()).isZero();
        assertThat(kv("--hex", "list").lines()).containsExactly("6b", "fffe00c3");
    }

    @Test
    void whatATerminalShowsCanBeTypedAgain() {
        assertThat(LineTokenizer.shown("hello \"world\"")).isEqualTo("hello \"world\"");
        assertThat(LineTokenizer.shown("a\nb")).isEqualTo("\"a\\nb\"");
        assertThat(LineTokenizer.shown(ByteText.of(new byte[] {(byte) 0xFF, 7})))
                .isEqualTo("\"\\xff\\x07\"");
        Random random = new Random(1);
        for (int run = 0; run < 10_000; run++) {
            byte[] bytes = new byte[random.nextInt(6)];
            random.nextBytes(bytes);
            String word = ByteText.of(bytes);
            assertThat(ByteText.bytes(LineTokenizer.of("put " + LineTokenizer.quoted(word))
                            .get(1)))
                    .isEqualTo(bytes);
            String shown = LineTokenizer.shown(word);
            assertThat(
                            shown.equals(word)
                                    ? bytes
                                    : ByteText.bytes(LineTokenizer.of(shown).get(0)))
                    .isEqualTo(bytes);
        }
    }

    @Test
    void transactionFileMayBeSavedByAnyEditor() throws IOException {
        String text = "put ключ \"a b\"\r\n\r\n  put b 2\r\n";
        List<byte[]> files = List.of(
                text.getBytes(UTF_8),
                ("\uFEFF" + text).getBytes(UTF_8),
                ("\uFEFF" + text).getBytes(UTF_16LE),
                ("\uFEFF" + text).getBytes(UTF_16BE),
                text.getBytes(UTF_16LE),
                text.getBytes(UTF_16BE),
                text.replace("\r\n", "\r").getBytes(UTF_8));
        for (byte[] content : files) {
            Path file = Files.write(directory.resolve("transaction"), content);
            Cli done = kv("commit", file.toString());
            assertThat(done.exit()).as(done.err()).isZero();
            assertThat(kv("range").lines()).containsExactly("b\t2", "ключ\ta b");
            kv("delete-range", "--all");
        }
        Path legacy = Files.write(directory.resolve("legacy"), "put a 1\nput b ø\n".getBytes(ISO_8859_1));
        Cli refused = kv("commit", legacy.toString());
        assertThat(refused.exit()).isEqualTo(2);
        assertThat(refused.err()).contains("legacy:2: the line is not UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\uFEFF", "# nothing\n", "cf users\nread-version 1\n"})
    void fileWithoutATransactionIsNoSuccess(String content) throws IOException {
        Path file = Files.writeString(directory.resolve("transaction"), content);
        Cli result = kv("commit", file.toString());
        assertThat(result.exit()).isEqualTo(2);
        assertThat(result.err()).contains("has no transaction");
    }
}
