package io.quorate.kv.resp.program.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.nio.BufferUnderflowException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected bytes are worked out by hand from the description of the RDB format. */
class RdbEncodingTest {
    @ParameterizedTest
    @CsvSource({
        "0, 00",
        "63, 3f",
        "64, 4040",
        "16383, 7fff",
        "16384, 8000004000",
        "4294967295, 80ffffffff",
        "4294967296, 810000000100000000",
        "-1, 81ffffffffffffffff"
    })
    void aNumberTakesItsShortestForm(long number, String encoded) {
        assertThat(new RdbOutput().number(number).bytes()).isEqualTo(hex(encoded));
        assertThat(new RdbInput(hex(encoded)).number()).isEqualTo(number);
    }

    @ParameterizedTest
    @CsvSource({
        "00, ''",
        "026869, hi",
        "c07f, 127",
        "c080, -128",
        "c13930, 12345",
        "c10080, -32768",
        "c2ffffff7f, 2147483647",
        "c200000080, -2147483648",
        "c3 04 03 02616263, abc",
        "c3 06 06 02616263 2002, abcabc",
        "c3 04 09 0061 c000, aaaaaaaaa",
        "c3 06 0e 016162 e00301, ababababababab"
    })
    void readsEachFormOfAString(String encoded, String text) {
        RdbInput in = new RdbInput(hex(encoded));
        assertThat(Text.of(in.string())).isEqualTo(text);
        assertThat(in.remaining()).isZero();
    }

    @Test
    void aBackReferenceReachesBeyond256Bytes() {
        byte[] literal = new byte[320];
        new Random(1).nextBytes(literal);
        Bytes text = Bytes.wrap(literal);
        RdbOutput compressed = new RdbOutput();
        for (int at = 0; at < literal.length; at += 32) {
            compressed.unsignedByte(31).raw(text.slice(at, at + 32));
        }
        // Four bytes from a distance of 0x12b + 1 = 300.
        compressed.raw(hex("412b"));

        assertThat(new RdbInput(compressed.bytes()).decompress(compressed.size(), 324))
                .isEqualTo(text.concat(text.slice(20, 24)));
    }

    @ParameterizedTest
    @CsvSource({
        "an unknown form, c4",
        "an unknown length, 82",
        "a length beyond the input, 05 6162",
        "a negative length, 81ffffffffffffffff",
        "too little output, c3 02 02 0061",
        "too much output, c3 03 01 016162",
        "a reference before the start, c3 04 04 0061 2001",
        "a literal beyond the compressed bytes, c3 02 02 016162",
        "half an integer, c2 0102"
    })
    void refusesAStringWith(String fault, String encoded) {
        assertThatThrownBy(() -> new RdbInput(hex(encoded)).string(), "%s", fault)
                .isInstanceOfAny(RespError.class, BufferUnderflowException.class, IndexOutOfBoundsException.class);
    }

    @Test
    void sizesAreCheckedBeforeTheyAreAllocated() {
        List<Long> checked = new ArrayList<>();
        RdbInput in = new RdbInput(
                hex("026869 c3 04 09 0061c000 c3 02 807fffffff 0061").asByteBuffer(), checked::add);
        in.string();
        in.string();

        assertThatThrownBy(in::string).isInstanceOf(RespError.class);
        assertThatThrownBy(new RdbInput(hex("03 0000"))::count).isInstanceOf(RespError.class);
        assertThat(checked).containsExactly(2L, 9L);
    }

    @ParameterizedTest
    @CsvSource({
        "00 01, 0",
        "7f 01, 127",
        "c080 02, 128",
        "cfff 02, 4095",
        "d000 02, -4096",
        "dfff 02, -1",
        "f10080 03, -32768",
        "f2ffff7f 04, 8388607",
        "f2000080 04, -8388608",
        "f300000080 05, -2147483648",
        "f40000000000000080 09, -9223372036854775808",
        "80 01, ''",
        "826869 03, hi",
        "e0026869 04, hi",
        "f0020000006869 07, hi"
    })
    void readsEachFormOfAListpackEntry(String entry, String text) {
        assertThat(entries(packed("0200" + entry + "0501"), false)).containsExactly(text, "5");
    }

    @ParameterizedTest
    @CsvSource({
        "00 f1, 0",
        "00 fd, 12",
        "00 fe80, -128",
        "00 c0ff7f, 32767",
        "00 f0000080, -8388608",
        "00 d0ffffff7f, 2147483647",
        "00 e0ffffffffffffff7f, 9223372036854775807",
        "00 026869, hi",
        "00 40026869, hi",
        "00 80000000026869, hi",
        "fe00010000 026869, hi"
    })
    void readsEachFormOfAZiplistEntry(String entry, String text) {
        assertThat(entries(packed("00000000 0200" + entry + "02f6"), true)).containsExactly(text, "5");
    }

    @ParameterizedTest
    @CsvSource({
        "fewer entries than declared, 0200 0501",
        "more entries than declared, 0100 0501 0601",
        "an unknown form, 0100 f501",
        "an entry that covers the end, 0100 8161"
    })
    void refusesAListpackWith(String fault, String content) {
        assertThatThrownBy(() -> entries(packed(content), false), "%s", fault).isInstanceOf(RespError.class);
    }

    @Test
    void refusesEveryTruncatedListpack() {
        Bytes whole =
                new ListpackWriter().integer(-1).string(hex("ffff")).integer(7).bytes();
        for (int size = 0; size < whole.size(); size++) {
            Bytes part = whole.slice(0, size);
            assertThatThrownBy(() -> entries(part, false))
                    .isInstanceOfAny(RespError.class, BufferUnderflowException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {65_534, 65_535, 65_537})
    void aListpackMayHaveMoreEntriesThanItsHeaderCanCount(int count) {
        ListpackWriter writer = new ListpackWriter();
        IntStream.range(0, count).forEach(i -> writer.integer(i % 200));

        assertThat(entries(writer.bytes(), false)).hasSize(count).endsWith(Integer.toString((count - 1) % 200));
    }

    private static List<String> entries(Bytes packed, boolean isZiplist) {
        PackedList list = new PackedList(packed, isZiplist);
        List<String> entries = new ArrayList<>();
        while (list.hasNext()) {
            entries.add(Text.of(list.next()));
        }
        return entries;
    }

    /** Adds the total size and the end mark. */
    private static Bytes packed(String content) {
        Bytes rest = hex(content + "ff");
        return Bytes.wrap(new byte[] {(byte) (rest.size() + 4), 0, 0, 0}).concat(rest);
    }

    private static Bytes hex(String digits) {
        return Bytes.wrap(HexFormat.of().parseHex(digits.replace(" ", "")));
    }
}
