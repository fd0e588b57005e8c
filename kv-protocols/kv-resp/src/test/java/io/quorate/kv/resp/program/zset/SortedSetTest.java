package io.quorate.kv.resp.program.zset;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.ProgramClient;
import io.quorate.kv.resp.program.data.Entry;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sorted sets of many pages, against a map and for their costs. */
class SortedSetTest {

    private final ProgramClient program = new ProgramClient(new FakeNode());
    private final Random random = new Random(1);

    private static List<String> ranked(Map<String, Integer> scores) {
        return scores.keySet().stream()
                .sorted(Comparator.<String, Integer>comparing(scores::get).thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private Map<String, Integer> add(String key, Map<String, Integer> model, int members) {
        program.fill("zadd", key, members, i -> {
            String member = "m" + random.nextInt(3_000);
            model.put(member, random.nextInt(200) - 100);
            return Stream.of(model.get(member), member);
        });
        return model;
    }

    @Test
    void behavesLikeAMapThatIsSortedByScore() {
        Map<String, Integer> model = new HashMap<>();
        for (int round = 0; round < 40; round++) {
            List<String> ranked = ranked(add("z", model, 500));
            assertThat(program.strings("zrange", "z", 0, -1)).isEqualTo(ranked);
            int rank = random.nextInt(ranked.size() - 100);
            assertThat(program.ask("zrank", "z", ranked.get(rank))).isEqualTo(":" + rank);
            int min = random.nextInt(200) - 100;
            List<String> between = ranked.stream()
                    .filter(each -> model.get(each) > min && model.get(each) <= min + 20)
                    .toList();
            assertThat(program.strings("zrangebyscore", "z", "(" + min, min + 20, "limit", 7, 50))
                    .isEqualTo(between.stream().skip(7).limit(50).toList());
            List<String> removed = switch (round % 3) {
                case 0 -> {
                    program.ask("zremrangebyscore", "z", "(" + min, min + 20);
                    yield between;
                }
                case 1 -> {
                    program.ask("zremrangebyrank", "z", rank, rank + 99);
                    yield ranked.subList(rank, rank + 100);
                }
                default -> {
                    program.ask("zpopmax", "z", 100);
                    yield ranked.subList(ranked.size() - 100, ranked.size());
                }
            };
            removed.forEach(model::remove);
            removed.forEach(each -> assertThat(program.ask("zscore", "z", each)).isEqualTo("$-1"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {50, 2_000})
    void combinesSetsOfAnySizes(int otherMembers) {
        Map<String, Integer> one = add("one", new HashMap<>(), 2_000);
        Map<String, Integer> other = add("other", new HashMap<>(), otherMembers);
        Map<String, Integer> union = new HashMap<>(one);
        other.forEach((member, score) -> union.merge(member, 2 * score, Integer::sum));
        assertThat(program.strings("zunion", 2, "one", "other", "weights", 1, 2))
                .isEqualTo(ranked(union));

        union.keySet().removeIf(member -> !one.containsKey(member) || !other.containsKey(member));
        assertThat(program.strings("zinter", 2, "one", "other", "weights", 1, 2))
                .isEqualTo(ranked(union));

        one.keySet().removeAll(other.keySet());
        program.ask("zdiffstore", "one", 2, "one", "other");
        assertThat(program.strings("zrange", "one", 0, -1)).isEqualTo(ranked(one));
        one.forEach((member, score) ->
                assertThat(program.strings("zscore", "one", member)).containsExactly("" + score));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void findsStringsAmongEqualOrAscendingScores(int step) {
        program.fill("zadd", "z", 1_000, i -> Stream.of(i * step, 1_000 + i));
        assertThat(program.strings("zrevrangebylex", "z", "(1500", "[1200", "limit", 298, 5))
                .containsExactly("1201", "1200");
        assertThat(program.ask("zlexcount", "z", "(1989", "+")).isEqualTo(":10");
    }

    @Test
    void trimmingCostsLittleIfFewMembersAreLeft() {
        program.fill("zadd", "z", 20_000, i -> Stream.of(i, "m" + i));
        program.ask("pexpire", "z", 5_000);
        assertThat(program.steps("zremrangebyrank", "z", 1, -3)).isLessThan(100_000);
        assertThat(program.strings("zrange", "z", 0, -1)).containsExactly("m0", "m19998", "m19999");
        assertThat(program.ask("zscore", "z", "m5") + program.ask("pttl", "z")).isEqualTo("$-1:5000");
    }

    @Test
    void aUnionThatDoesNotFitIntoMemoryIsRefused() {
        program.node.limitMemory(48 << 20);
        for (int i = 0; i < 50; i++) {
            assertThat(program.ask("zadd", "z" + i, 0, i + "m".repeat(1_040_000)))
                    .isEqualTo(":1");
        }
        Stream<String> keys = IntStream.range(0, 50).mapToObj(i -> "z" + i);

        assertThat(program.ask(Stream.concat(Stream.of("zunion", 50), keys).toArray()))
                .startsWith("-ERR the command needs more than");
    }

    @Test
    void manyMembersCostAtMostThreeTimesAThousand() {
        Map<String, Long> ofThousand = costs("thousand", 1_000);
        costs("many", Boolean.getBoolean("quorate.soak") ? 1_000_000 : 50_000)
                .forEach((command, steps) ->
                        assertThat(steps).as(command).isLessThanOrEqualTo(3 * ofThousand.get(command)));
    }

    private Map<String, Long> costs(String key, int size) {
        // In the order of their hashes and their scores, each page is written once.
        long[] hashed = LongStream.range(0, size)
                .map(i -> Entry.hashOf(Bytes.utf8("m" + i)) >>> 8 << 20 | i)
                .sorted()
                .toArray();
        program.fill("zadd", key, size, i -> Stream.of(i, "m" + (hashed[i] & 0xfffff)));
        program.ask("zadd", "few", 1, "m1", 2, "m2");
        Map<String, Long> costs = new LinkedHashMap<>();
        for (String command : List.of(
                "zscore KEY m5",
                "zrank KEY m5",
                "zcount KEY 10 +inf",
                "zrange KEY MIDDLE MIDDLE",
                "zrangebyscore KEY -inf +inf limit MIDDLE 10",
                "zrevrange KEY 0 9 withscores",
                "zrandmember KEY",
                "zscan KEY 0",
                "zinter 2 KEY few",
                "zdiff 2 few KEY",
                "zintercard 1 KEY limit 5",
                "sort KEY by nosort limit MIDDLE 5",
                "zadd KEY MIDDLE new",
                "zincrby KEY 300 m7",
                "zrem KEY m8",
                "zpopmin KEY",
                "zremrangebyrank KEY MIDDLE MIDDLE",
                "zremrangebyscore KEY -inf +inf")) {
            Object[] parts =
                    command.replace("KEY", key).replace("MIDDLE", "" + size / 2).split(" ", -1);
            if (command.startsWith("zadd") && size == 1_000_000) {
                assertThat(program.ask("zunion", 1, key)).contains("bytes of memory");
            }
            costs.put(command, program.steps(parts));
        }
        return costs;
    }
}
