package io.quorate.kv.resp.program.hash;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.InlineClient;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.Transcript;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HashCommandsTest {

    private static final Transcript TRANSCRIPT = Transcript.of(HashCommandsTest.class, "hashes.txt");

    private final InlineClient client = new InlineClient();

    @Test
    void answersAsRedisDoes() {
        TRANSCRIPT.check(new TestFrontEnd().connect());
    }

    @Test
    void answersExtremeArgumentsWithoutFailing() {
        TRANSCRIPT.checkExtremeArguments(client.node);
    }

    @Test
    void answersWithMapsAndPairsInResp3() {
        client.ask("hset h f v");
        assertThat(client.askInResp3("hgetall h")).isEqualTo("%1 $1 f $1 v");
        assertThat(client.askInResp3("hgetall none")).isEqualTo("%0");
        assertThat(client.askInResp3("hmget h g")).isEqualTo("*1 _");
        assertThat(client.askInResp3("hrandfield h -2 withvalues")).isEqualTo("*2 *2 $1 f $1 v *2 $1 f $1 v");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 400, 1_500})
    void behavesLikeAMapAndKeepsTheOrderWhileItIsSmall(int names) {
        Random random = new Random(names);
        Map<String, String> model = new LinkedHashMap<>();
        for (int step = 1; step <= 3_000; step++) {
            String field = "f" + random.nextInt(names);
            if (random.nextInt(4) == 0) {
                assertThat(client.ask("hdel h " + field)).isEqualTo(model.remove(field) == null ? ":0" : ":1");
            } else {
                assertThat(client.ask("hset h " + field + " v" + step))
                        .isEqualTo(model.put(field, "v" + step) == null ? ":1" : ":0");
            }
            if (step % 100 == 0) {
                Map<String, String> stored = pairs(client.strings("hgetall h"));
                assertThat(stored).isEqualTo(model);
                assertThat(client.ask("hlen h")).isEqualTo(":" + model.size());
                if (names <= 512) {
                    assertThat(stored.keySet()).containsExactlyElementsOf(model.keySet());
                }
            }
        }
    }

    @Test
    void isCompactUpToTheLimitOfRedis() {
        fill(512);
        assertThat(client.strings("object encoding h")).containsExactly("listpack");
        assertThat(client.strings("hscan h 0 count 1")).hasSize(1 + 2 * 512);
        client.ask("hset h one more");
        assertThat(client.strings("object encoding h")).containsExactly("hashtable");
        assertThat(client.strings("hscan h 0 count 1")).hasSize(1 + 2);
        assertThat(client.ask("hlen h")).isEqualTo(":513");
    }

    @Test
    void scanReturnsEveryLastingFieldOnceWhileOthersComeAndGo() {
        Map<String, String> lasting = fill(1_000);
        int[] pages = {0};
        List<String> seen = client.scan("hscan h", "match f* count 9", () -> {
            client.ask("hdel h other" + pages[0] / 2);
            client.ask("hset h other" + ++pages[0] + " v");
        });
        assertThat(seen).hasSize(2_000);
        assertThat(pairs(seen)).isEqualTo(lasting);
        assertThat(pages[0]).isGreaterThan(100);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 600})
    void picksEveryFieldWithItsValue(int size) {
        Map<String, String> all = fill(size);
        assertThat(pairs(client.strings("hrandfield h -12000 withvalues"))).isEqualTo(all);
        assertThat(client.strings("hrandfield h " + (size - 1)))
                .hasSize(size - 1)
                .doesNotHaveDuplicates()
                .isSubsetOf(all.keySet());
    }

    @Test
    void aCommandBeyondALimitChangesNothing() {
        String large = "x".repeat((1 << 20) + 1);
        assertThat(client.ask("hset h a 1 b", Stream.of(large))).contains("kv.value_bytes_max");
        assertThat(client.ask("hincrby h", Stream.of(large, 1))).contains("kv.value_bytes_max");
        assertThat(client.ask("hset " + "k".repeat(4_097) + " a 1")).contains("kv.key_bytes_max");
        assertThat(client.ask("dbsize")).isEqualTo(":0");
        assertThat(client.ask("hset h a", Stream.of(large.substring(1)))).isEqualTo(":1");
        client.node.limitMemory(8 << 20);
        assertThat(client.ask("hmget h" + " a".repeat(9))).contains("a reply needs more");
        assertThat(client.ask("hrandfield h -9 withvalues")).contains("a reply needs more");
    }

    @Test
    void keepsTheStoredFormatOfVersion3() {
        client.node.version = 3;
        client.ask("hset small b 1 a 2 c 3");
        client.ask("hdel small a");
        fill(2_000);
        assertThat(client.digest())
                .as("another state needs a new version")
                .isEqualTo("2b69b5866dbf627f692d316845c41afe5408f1a9c5aacdbc689a6bfe150a1160");
    }

    private Map<String, String> fill(int size) {
        List<String> words = IntStream.range(0, size)
                .boxed()
                .flatMap(i -> Stream.of("f" + i, "v" + i))
                .toList();
        client.ask("hset h", words.stream());
        return pairs(words);
    }

    private static Map<String, String> pairs(List<String> words) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (int i = 0; i < words.size(); i += 2) {
            pairs.put(words.get(i), words.get(i + 1));
        }
        return pairs;
    }
}
