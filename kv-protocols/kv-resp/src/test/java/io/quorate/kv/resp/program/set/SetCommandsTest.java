package io.quorate.kv.resp.program.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.InlineClient;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.Transcript;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SetCommandsTest {

    private static final Transcript TRANSCRIPT = Transcript.of(SetCommandsTest.class, "sets.txt");

    private final InlineClient client = new InlineClient();

    @Test
    void answersAsRedisDoes() {
        TRANSCRIPT.check(new TestFrontEnd().connect());
    }

    @Test
    void answersExtremeArgumentsWithoutFailing() {
        TRANSCRIPT.checkExtremeArguments(client.node);
    }

    @ParameterizedTest
    @CsvSource({"smembers s, ~", "sunion s, ~", "sinter s, ~", "spop s 1, ~", "srandmember s 1, *"})
    void answersWithSetsInResp3(String request, String type) {
        client.ask("sadd s a");
        assertThat(client.askInResp3(request)).isEqualTo(type + "1 $1 a");
    }

    /** The sizes select both ways to compute a difference. */
    @ParameterizedTest
    @CsvSource({"3000, 2000, 100", "50, 3000, 3000", "2000, 2000, 0"})
    void combinesLargeSets(int firstSize, int secondSize, int thirdSize) {
        Set<String> first = fill("a", firstSize);
        Set<String> second = fill("b", secondSize);
        Set<String> third = fill("c", thirdSize);
        Set<String> union = new HashSet<>(first);
        union.addAll(second);
        union.addAll(third);
        check("sunion", union);
        check("sinter", filter(first, member -> second.contains(member) && third.contains(member)));
        check("sdiff", filter(first, member -> !second.contains(member) && !third.contains(member)));
        assertThat(client.ask("sintercard 2 a b"))
                .isEqualTo(":" + filter(first, second::contains).size());
    }

    private void check(String command, Set<String> expected) {
        assertThat(sorted(client.strings(command + " a b c"))).isEqualTo(sorted(expected));
        client.ask("copy a target replace");
        assertThat(client.ask(command + "store target target b c")).isEqualTo(":" + expected.size());
        client.node.tick(1_000);
        assertThat(sorted(client.strings("smembers target"))).isEqualTo(sorted(expected));
    }

    @Test
    void sortsIntegersUpToTheLimitOfRedis() {
        List<String> integers =
                IntStream.range(-256, 256).mapToObj(Integer::toString).toList();
        client.ask("sadd s", integers.stream());
        assertThat(client.strings("smembers s")).isEqualTo(integers);
        assertThat(client.strings("sunion s")).isEqualTo(integers);
        client.ask("sadd s 256");
        assertThat(client.strings("object encoding s")).containsExactly("hashtable");
        assertThat(client.strings("sunion s")).hasSize(513).doesNotHaveDuplicates();
    }

    @Test
    void scanReturnsEveryMemberOnceWhileTheSetShrinks() {
        Set<String> lasting = fill("s", 300);
        client.ask("sadd s", IntStream.range(0, 3_000).boxed());
        int[] removed = {0};
        Runnable shrink =
                () -> client.ask("srem s", Stream.generate(() -> removed[0]++).limit(40));
        assertThat(sorted(client.scan("sscan s", "match m*", shrink))).isEqualTo(sorted(lasting));
        assertThat(removed[0]).isGreaterThan(3_000);
    }

    @Test
    void popsEachMemberOnce() {
        Set<String> members = fill("s", 2_000);
        List<String> popped = new ArrayList<>();
        for (String count : List.of("", "1", "700", "", "1000", "1000")) {
            popped.addAll(client.strings("spop s " + count));
        }
        assertThat(sorted(popped)).isEqualTo(sorted(members));
        assertThat(client.ask("exists s")).isEqualTo(":0");
    }

    /** Each member is expected 300 times, with a standard deviation below 17. */
    @ParameterizedTest
    @ValueSource(ints = {3, -3})
    void picksMembersEvenly(int count) {
        client.ask("sadd s a b c d e f g h i j");
        Map<String, Integer> picks = new HashMap<>();
        for (int i = 0; i < 1_000; i++) {
            client.strings("srandmember s " + count).forEach(m -> picks.merge(m, 1, Integer::sum));
        }
        assertThat(picks.values()).hasSize(10).allMatch(times -> Math.abs(times - 300) < 80);
    }

    @Test
    void aCommandBeyondALimitChangesNothing() {
        String longKey = "k".repeat(4_097);
        client.ask("sadd s a");
        assertThat(client.ask("sadd s b", Stream.of("x".repeat((1 << 20) + 1)))).contains("kv.value_bytes_max");
        assertThat(client.ask("smove s " + longKey + " a")).contains("kv.key_bytes_max");
        assertThat(client.ask("sunionstore " + longKey + " s")).contains("kv.key_bytes_max");
        client.node.limitMemory(8 << 20);
        assertThat(client.ask("srandmember s -9223372036854775807")).contains("a reply needs more");
        assertThat(client.strings("smembers s")).containsExactly("a");
    }

    @Test
    void keepsTheStoredFormatOfVersion3() {
        client.node.version = 3;
        client.ask("sadd small 1 a");
        client.ask("sadd s", IntStream.range(0, 3_000).boxed());
        client.ask("spop s 500");
        client.ask("sunionstore both s small");
        assertThat(client.digest())
                .as("another state needs a new version")
                .isEqualTo("3146d3dd7135ba971a16ff8b27466b09a95f10b2cc793440ea26d6224eb7e28a");
    }

    private Set<String> fill(String key, int size) {
        List<String> members = new Random(key.hashCode())
                .ints(0, 5_000)
                .distinct()
                .limit(size)
                .mapToObj(i -> "m" + i)
                .toList();
        client.ask("sadd " + key, members.stream());
        return new HashSet<>(members);
    }

    private static Set<String> filter(Set<String> set, Predicate<String> test) {
        return set.stream().filter(test).collect(Collectors.toSet());
    }

    private static List<String> sorted(Collection<String> members) {
        return members.stream().sorted().toList();
    }
}
