package io.quorate.kv.resp.program.string;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.ProgramClient;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Strings that are stored as extents behave like others, and a part costs no more than that part. */
class LongStringsTest {

    private static final List<Integer> SIZES = List.of(0, 1, 1_023, 1_024, 4_096, 4_097, 65_536, 65_537, 140_000);

    /** K is a key, V a value, O an offset in bytes, B one in bits, and E an element. */
    private static final List<String> FORMS = List.of(
            "set K V",
            "set K V get",
            "set K V keepttl",
            "append K V",
            "append K V",
            "setrange K O V",
            "setrange K O E",
            "setbit K B 1",
            "setbit K B 0",
            "getbit K B",
            "bitfield K incrby i13 B 77 get u63 B",
            "bitfield K overflow fail incrby u2 B 9",
            "bitcount K",
            "bitcount K O O",
            "bitcount K B B bit",
            "bitpos K 1 O",
            "bitpos K 0 B B bit",
            "bitpos K 1 B B bit",
            "bitop xor K K K",
            "bitop not K K",
            "getrange K O O",
            "getrange K O -1",
            "get K",
            "mget K K",
            "strlen K",
            "getset K V",
            "getdel K",
            "getex K px 5000",
            "pexpire K 3000",
            "pexpire K 0",
            "pttl K",
            "persist K",
            "rename K K",
            "copy K K replace",
            "del K",
            "type K",
            "dump K",
            "scan 0 type string",
            "incr K",
            "lpush K E",
            "sort_ro list by nosort get *",
            "pfadd K E",
            "pfcount K");

    private final FakeNode node = new FakeNode();
    private final ProgramClient client = new ProgramClient(node);
    private final ProgramClient whole = new ProgramClient(new FakeNode());

    LongStringsTest() {
        node.setCallLimits(CallLimits.DEFAULT);
        whole.node.version = 3;
    }

    private void assertSameAsWhole(Object... parts) {
        Bytes expected = whole.call(Stream.of(parts));
        assertThat(client.call(Stream.of(parts))).as("%s", List.of(parts)).isEqualTo(expected);
        assertThat(node.takeEvents()).as("%s", List.of(parts)).isEqualTo(whole.node.takeEvents());
    }

    private static Object expand(String word, Random random) {
        int offset = Math.max(0, SIZES.get(random.nextInt(SIZES.size())) + random.nextInt(5) - 2);
        return switch (word) {
            case "K" -> "k" + random.nextInt(3);
            case "O" -> offset;
            case "B" -> 8L * offset + random.nextInt(8);
            case "E" -> random.nextInt(1_000);
            case "V" -> {
                byte[] value = new byte[offset];
                random.nextBytes(value);
                yield Bytes.wrap(value);
            }
            default -> word;
        };
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void randomCommandsAnswerAsWithStringsInOnePiece(long seed) {
        Random random = new Random(seed);
        assertSameAsWhole("config", "set", "notify-keyspace-events", "KEAn");
        assertSameAsWhole("rpush", "list", "k0", "k1");
        int commands = Boolean.getBoolean("quorate.soak") ? 1_500 : 500;
        for (int i = 0; i < commands; i++) {
            String form = FORMS.get(random.nextInt(FORMS.size()));
            assertSameAsWhole(Stream.of(form.split(" ", -1))
                    .map(word -> expand(word, random))
                    .toArray());
        }
    }

    @Test
    void aHyperLogLogHasTheSameBytes() {
        for (int i = 0; i < 6_000; i += 2) {
            assertSameAsWhole("pfadd", "h", i, i + 1);
        }
        assertSameAsWhole("get", "h");
        assertSameAsWhole("setrange", "h", 15, "\0");
        assertSameAsWhole(Stream.concat(
                        Stream.of("pfadd", "h"), IntStream.range(0, 100_000).boxed())
                .toArray());
        assertSameAsWhole("get", "h");
        assertSameAsWhole("pfmerge", "g", "h");
        assertSameAsWhole("pfcount", "g", "h");
    }

    @Test
    void aPartCostsTheSameInAStringThatIsAHundredTimesAsLong() {
        client.ask("set", "small", "x".repeat(200_000));
        client.ask("set", "large", "x".repeat(20_000_000));

        for (String form : List.of(
                "setbit K 800000 1",
                "getbit K 800000",
                "getrange K 100000 100010",
                "setrange K 100000 x",
                "append K x",
                "strlen K",
                "bitfield K incrby u8 800000 1",
                "bitcount K 100000 100010",
                "bitpos K 1",
                "expire K 100",
                "exists K")) {
            long small = client.steps((Object[]) form.replace("K", "small").split(" ", -1));
            assertThat(client.steps((Object[]) form.replace("K", "large").split(" ", -1)))
                    .as(form)
                    .isLessThan(2 * small + 20_000);
        }
    }

    @Test
    void aBitFarOutStoresOnlyItsBlock() {
        assertThat(client.ask("setbit", "k", 4_294_967_295L, 1)).isEqualTo(":0");
        assertThat(client.ask("strlen", "k")).isEqualTo(":536870912");
        assertThat(Long.parseLong(client.ask("memory", "usage", "k").substring(1)))
                .isLessThan(5_000);
        assertThat(client.ask("append", "k", "x")).contains("proto-max-bulk-len");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'setbit', 'b', i * 7919 % 4000000, 1",
                "'pfadd', 'h', i",
                "'append', 'a', 'some text'",
                "'zadd', 'z', i * 7919 % 100003, 'm' .. i"
            })
    void theDefaultWorkAllowsAMillionOfThem(String command) {
        int count = Boolean.getBoolean("quorate.soak") ? 20_000 : 5_000;
        client.ask("eval", "for i = 1, 5000 do redis.call(" + command + ") end", 0);
        long steps = client.steps("eval", "for i = 5001, 5000 + ARGV[1] do redis.call(" + command + ") end", 0, count);
        assertThat(steps / count * 1_000_000).isLessThan(CallLimits.DEFAULT.stepsMax());
    }
}
