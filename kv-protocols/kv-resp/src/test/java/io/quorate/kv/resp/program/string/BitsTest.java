package io.quorate.kv.resp.program.string;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.DecodingClient;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands on bits, against a text of zeros and ones. */
class BitsTest {
    private final DecodingClient client = new DecodingClient();
    private final Random random = new Random(1);

    @ParameterizedTest
    @CsvSource({"byte, 8", "bit, 1"})
    void countsAndFindsBitsInAnyRange(String unit, int width) {
        for (int round = 0; round < 300; round++) {
            String bits = store("k");
            int units = bits.length() / width;
            int first = random.nextInt(units);
            int last = first + random.nextInt(units - first);
            String range = (first - units * random.nextInt(2)) + " " + (last - units * random.nextInt(2)) + " " + unit;
            String part = bits.substring(first * width, (last + 1) * width);

            client.expect(part.replace("0", "").length(), "bitcount k", range);
            for (String bit : List.of("0", "1")) {
                client.expect(part.contains(bit) ? first * width + part.indexOf(bit) : -1, "bitpos k", bit, range);
            }
            client.expect((bits + "0").indexOf('0'), "bitpos k 0");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"and", "or", "xor"})
    void combinesStringsAsIfTheShorterEndedInZeros(String operation) {
        for (int round = 0; round < 50; round++) {
            String one = store("a");
            String other = store("b");
            int length = Math.max(one.length(), other.length());
            BigInteger a = new BigInteger(one, 2).shiftLeft(length - one.length());
            BigInteger b = new BigInteger(other, 2).shiftLeft(length - other.length());

            client.expect(length / 8, "bitop", operation, "a a b");

            assertThat(new BigInteger(bits("a"), 2))
                    .isEqualTo(
                            switch (operation) {
                                case "and" -> a.and(b);
                                case "or" -> a.or(b);
                                default -> a.xor(b);
                            });
        }
    }

    @ParameterizedTest
    @CsvSource({"i, wrap", "i, sat", "i, fail", "u, wrap", "u, sat", "u, fail"})
    void aFieldOfAnyWidthOverflowsAsAskedAndLeavesItsNeighbours(String sign, String overflow) {
        for (int width = 1; width <= (sign.equals("i") ? 64 : 63); width++) {
            BigInteger values = BigInteger.ONE.shiftLeft(width);
            BigInteger min = sign.equals("i") ? values.shiftRight(1).negate() : BigInteger.ZERO;
            BigInteger max = min.add(values).subtract(BigInteger.ONE);
            String before = store("k");
            int offset = random.nextInt(before.length() - width + 1);
            BigInteger old = new BigInteger(before.substring(offset, offset + width), 2)
                    .subtract(min)
                    .mod(values)
                    .add(min);
            long amount = random.nextLong() >> (random.nextBoolean() ? 64 - width : 0);
            BigInteger sum = old.add(BigInteger.valueOf(amount));
            BigInteger clamped = sum.max(min).min(max);
            boolean fails = overflow.equals("fail") && !clamped.equals(sum);
            BigInteger result =
                    overflow.equals("wrap") ? sum.subtract(min).mod(values).add(min) : fails ? old : clamped;

            client.expect(
                    List.of(old.longValue(), fails ? DecodingClient.NIL : result.longValue()),
                    "bitfield k get",
                    sign + width,
                    offset,
                    "overflow",
                    overflow,
                    "incrby",
                    sign + width,
                    offset,
                    amount);
            assertThat(bits("k"))
                    .isEqualTo(before.substring(0, offset)
                            + result.mod(values).add(values).toString(2).substring(1)
                            + before.substring(offset + width));
        }
    }

    /** Stores a random string with long runs of equal bits, and returns its bits. */
    private String store(String key) {
        byte[] value = new byte[8 + random.nextInt(20)];
        byte usual = (byte) -random.nextInt(2);
        for (int i = 0; i < value.length; i++) {
            value[i] = random.nextInt(4) == 0 ? (byte) random.nextInt() : usual;
        }
        client.expect("+OK", "set", key, Bytes.wrap(value));
        return bits(key);
    }

    private String bits(String key) {
        return ((String) client.ask("get", key))
                .chars()
                .mapToObj(each -> Integer.toBinaryString(256 + each).substring(1))
                .collect(Collectors.joining());
    }
}
