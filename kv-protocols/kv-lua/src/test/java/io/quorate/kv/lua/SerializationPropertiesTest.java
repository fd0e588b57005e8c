package io.quorate.kv.lua;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The libraries {@code cjson} and {@code cmsgpack}, on random values that are Lua expressions. */
class SerializationPropertiesTest {

    private static final int DEPTH_MAX = 3;

    /** The lengths around which MessagePack changes its tags. */
    private static final int[] LENGTHS = {0, 1, 2, 15, 16, 31, 32, 255, 256};

    private static final String SAME = """
            local function same(a, b)
              if type(a) ~= 'table' or type(b) ~= 'table' then return a == b end
              for key, value in pairs(a) do
                if not same(value, b[key]) then return false end
              end
              for key in pairs(b) do
                if a[key] == nil then return false end
              end
              return true
            end
            """;

    @Property(seed = "1", tries = 300)
    void aValueSurvivesARoundTripThroughJson(@ForAll Random random) {
        assertRoundTrip("cjson.encode", "cjson.decode", jsonValue(random));
    }

    @Property(seed = "1", tries = 300)
    void aValueSurvivesARoundTripThroughMessagePack(@ForAll Random random) {
        assertRoundTrip("cmsgpack.pack", "cmsgpack.unpack", messagePackValue(random));
    }

    @Property(seed = "1", tries = 300)
    void truncatedJsonIsRefused(@ForAll Random random) {
        assertThat(decodeTruncated("cjson.encode", "cjson.decode", jsonValue(random), random))
                .startsWith("error: ")
                .contains("Expected");
    }

    @Property(seed = "1", tries = 300)
    void truncatedMessagePackIsRefused(@ForAll Random random) {
        String value = messagePackValue(random);

        assertThat(decodeTruncated("cmsgpack.pack", "cmsgpack.unpack", value, random))
                .startsWith("error: ")
                .contains("Missing bytes");
    }

    private static void assertRoundTrip(String encode, String decode, String value) {
        String script = "local v = " + value + " return same(v, " + decode + "(" + encode + "(v)))";

        assertThat(new Runs().run(SAME + script)).as(script).isEqualTo("true");
    }

    /** Wraps the value in an array, so that no prefix of its encoding is complete. */
    private static String decodeTruncated(String encode, String decode, String value, Random random) {
        String data = "local data = " + encode + "({" + value + "}) ";
        String end = "1 + " + random.nextInt(1 << 20) + " % (#data - 1)";
        return new Runs().run(data + "return " + decode + "(data:sub(1, " + end + "))");
    }

    /** JSON has only strings as keys, and {@code cjson} writes 14 digits of a number. */
    private static String jsonValue(Random random) {
        Supplier<String> number = () -> random.nextLong() % 100_000_000_000_000L + "e" + (random.nextInt(41) - 20);
        return value(random, number, () -> string(random), 0);
    }

    private static String messagePackValue(Random random) {
        Supplier<String> number = () -> switch (random.nextInt(3)) {
            case 0 -> Long.toString(random.nextLong() >> random.nextInt(Long.SIZE));
            case 1 -> Double.toString(random.nextFloat());
            default -> Double.toString(random.nextGaussian());
        };
        return value(random, number, () -> random.nextBoolean() ? number.get() : string(random), 0);
    }

    private static String value(Random random, Supplier<String> number, Supplier<String> key, int depth) {
        Supplier<String> element = () -> value(random, number, key, depth + 1);
        int size = random.nextInt(depth == 0 ? 20 : 4);
        return switch (random.nextInt(depth < DEPTH_MAX ? 6 : 4)) {
            case 0 -> Boolean.toString(random.nextBoolean());
            case 1 -> string(random);
            case 2, 3 -> number.get();
            case 4 -> table(size, element);
            default -> table(size, () -> "[" + key.get() + "] = " + element.get());
        };
    }

    private static String table(int size, Supplier<String> entry) {
        return Stream.generate(entry).limit(size).collect(joining(", ", "{", "}"));
    }

    private static String string(Random random) {
        return random.ints(LENGTHS[random.nextInt(LENGTHS.length)], 0, 256)
                .mapToObj(code -> "\\" + code)
                .collect(joining("", "'", "'"));
    }
}
