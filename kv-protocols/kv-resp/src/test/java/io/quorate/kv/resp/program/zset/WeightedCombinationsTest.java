package io.quorate.kv.resp.program.zset;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.DecodingClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Combinations of sets, sorted sets and absent keys, which may repeat or be the destination. */
class WeightedCombinationsTest {
    private static final List<String> KEYS = List.of("a", "b", "c", "d");

    private final DecodingClient client = new DecodingClient();
    private final Random random = new Random(1);
    private final Map<String, Map<String, Long>> model = new HashMap<>();

    @ParameterizedTest
    @CsvSource({"zunion, sum", "zunion, min", "zunion, max", "zinter, sum", "zinter, min", "zinter, max", "zdiff, none"
    })
    void combinesAsAMapDoes(String command, String aggregate) {
        KEYS.forEach(this::refill);
        for (int round = 0; round < 40; round++) {
            List<String> keys = random.ints(1 + random.nextInt(4), 0, KEYS.size())
                    .mapToObj(KEYS::get)
                    .toList();
            boolean isDifference = command.equals("zdiff");
            List<Long> weights = random.longs(keys.size(), 1, 4)
                    .map(weight -> random.nextBoolean() ? weight : -weight)
                    .boxed()
                    .toList();
            Map<String, Long> result =
                    isDifference ? difference(keys) : aggregate(keys, weights, aggregate, command.equals("zinter"));
            List<Object> arguments = new ArrayList<>(List.of(keys.size()));
            arguments.addAll(keys);
            if (!isDifference) {
                arguments.addAll(List.of("aggregate", aggregate, "weights"));
                arguments.addAll(weights);
            }

            expect(result, client.flat(command, arguments, "withscores"));
            if (command.equals("zinter")) {
                client.expect(Math.min(result.size(), 9), "zintercard", keys.size(), keys, "limit 9");
            }
            String destination = KEYS.get(random.nextInt(KEYS.size()));
            client.expect(result.size(), command + "store", destination, arguments);
            expect(result, client.flat("zrange", destination, "0 -1 withscores"));
            refill(destination);
        }
    }

    private Map<String, Long> difference(List<String> keys) {
        Map<String, Long> result = new HashMap<>(model.get(keys.get(0)));
        keys.stream()
                .skip(1)
                .forEach(key -> result.keySet().removeAll(model.get(key).keySet()));
        return result;
    }

    private Map<String, Long> aggregate(List<String> keys, List<Long> weights, String aggregate, boolean needsAll) {
        Map<String, Long> result = new HashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            long weight = weights.get(i);
            model.get(keys.get(i))
                    .forEach((member, score) ->
                            result.merge(member, score * weight, (one, other) -> switch (aggregate) {
                                case "min" -> Math.min(one, other);
                                case "max" -> Math.max(one, other);
                                default -> one + other;
                            }));
        }
        if (needsAll) {
            keys.forEach(key -> result.keySet().retainAll(model.get(key).keySet()));
        }
        return result;
    }

    private static void expect(Map<String, Long> scores, List<String> reply) {
        assertThat(reply)
                .isEqualTo(scores.entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                        .flatMap(
                                each -> Stream.of(each.getKey(), each.getValue().toString()))
                        .toList());
    }

    private void refill(String key) {
        boolean isSet = random.nextInt(3) == 0;
        int size = List.of(0, 3, 60, 200, 200).get(random.nextInt(5));
        Map<String, Long> scores = new HashMap<>();
        random.ints(size, -100, 100).forEach(member -> scores.put("" + member, isSet ? 1L : 1L + random.nextInt(9)));
        model.put(key, scores);
        client.number("del", key);
        if (size > 0) {
            client.expect(
                    scores.size(),
                    isSet ? "sadd" : "zadd",
                    key,
                    isSet
                            ? scores.keySet()
                            : scores.keySet().stream()
                                    .flatMap(member -> Stream.of("" + scores.get(member), member))
                                    .toList());
        }
    }
}
