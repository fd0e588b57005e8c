package io.quorate.kv.resp.program.hyperloglog;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.InlineClient;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.Transcript;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HyperLogLogCommandsTest {

    private static final Transcript TRANSCRIPT = Transcript.of(HyperLogLogCommandsTest.class, "hyperloglogs.txt");

    private final InlineClient client = new InlineClient();

    @Test
    void answersAsRedisDoes() {
        TRANSCRIPT.check(new TestFrontEnd().connect());
    }

    @Test
    void answersExtremeArgumentsWithoutFailing() {
        TRANSCRIPT.checkExtremeArguments(client.node);
    }

    /** The counts, sizes and checksums are those of Redis 7.0.15. */
    @ParameterizedTest
    @CsvSource({
        "100, 100, 287, 2196475786",
        "1500, 1495, 2685, 2931844539",
        "2000, 2002, 12304, 10692423",
        "20000, 19902, 12304, 3610174700",
        "300000, 301174, 12304, 2693706499"
    })
    void storesAndCountsAsRedisDoes(int elements, long count, int bytes, long checksum) {
        add("h", 0, elements / 2);
        add("h", elements / 2, elements);
        add("first", 0, elements / 20);
        add("rest", elements / 30, elements);
        client.ask("pfmerge merged first rest");
        CRC32 crc = new CRC32();
        crc.update(client.get("h").asByteBuffer());
        assertThat(client.get("h").size()).isEqualTo(bytes);
        assertThat(crc.getValue()).isEqualTo(checksum);
        assertThat(client.get("merged")).isEqualTo(client.get("h"));
        assertThat(List.of(client.ask("pfcount h"), client.ask("pfcount first rest")))
                .containsOnly(":" + count);
    }

    @Test
    void becomesDenseForARegisterThatTheSparseEncodingCannotHold() {
        Registers registers = new Registers();
        registers.raise(Registers.COUNT - 1, 32);
        assertThat(Sketch.of(Sketch.EMPTY.with(registers, true)).isDense()).isFalse();
        registers.raise(Registers.COUNT - 1, 33);
        Registers decoded = new Registers();
        Sketch.of(Sketch.EMPTY.with(registers, true)).mergeInto(decoded);
        assertThat(decoded.get(Registers.COUNT - 1)).isEqualTo(33);
    }

    @Test
    void survivesCorruptStrings() {
        Random random = new Random(1);
        add("sparse", 0, 30);
        add("dense", 0, 3_000);
        for (int i = 0; i < 400; i++) {
            String source = i % 4 == 0 ? "dense" : "sparse";
            client.ask("copy " + source + " h replace");
            int bit = random.nextInt(Byte.SIZE * client.get(source).size());
            client.ask("bitfield h set i64 " + bit + " " + random.nextLong());
            assertThat(List.of(client.ask("pfcount h"), client.ask("pfadd h a")))
                    .allMatch(reply -> reply.matches("(:|-WRONGTYPE|-INVALIDOBJ).*"));
        }
    }

    private void add(String key, int from, int to) {
        for (int first = from; first < to; first += 50_000) {
            client.ask(
                    "pfadd " + key,
                    IntStream.range(first, Math.min(to, first + 50_000)).mapToObj(i -> "element-" + i));
        }
    }
}
