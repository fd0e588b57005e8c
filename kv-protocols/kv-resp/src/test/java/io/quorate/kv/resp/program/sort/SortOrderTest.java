package io.quorate.kv.resp.program.sort;

import io.quorate.kv.resp.DecodingClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SORT with random options against sorting in memory. */
class SortOrderTest {
    private final DecodingClient client = new DecodingClient();
    private final Random random = new Random(1);
    private final List<String> elements = new ArrayList<>();
    private final Map<String, Integer> weights = new HashMap<>();

    @ParameterizedTest
    @ValueSource(strings = {"rpush k", "sadd k", "zadd k 0"})
    void sortsSelectsAndLooksUp(String add) {
        fill(add);
        for (int round = 0; round < 150; round++) {
            List<String> options = new ArrayList<>();
            List<String> sorted = elements.stream().sorted(order(options)).toList();
            int offset = random.nextInt(elements.size() + 20) - 10;
            int count = random.nextInt(40) - 5;
            options.add("limit " + offset + " " + count);
            Stream<String> selected =
                    sorted.stream().skip(Math.max(0, offset)).limit(count < 0 ? sorted.size() : count);
            if (random.nextBoolean()) {
                options.add("get h:*->weight get # get h:*->none");
                selected = selected.flatMap(element -> Stream.of(
                        Objects.toString(weights.get(element), DecodingClient.NIL), element, DecodingClient.NIL));
            }
            Collections.shuffle(options, random);
            check(String.join(" ", options), selected.toList());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"rpush k", "zadd k 0"})
    void aPatternWithoutAStarKeepsTheOrderOfTheCollection(String add) {
        fill(add);
        List<String> own = client.flat(add.startsWith("rpush") ? "lrange k 0 -1" : "zrange k 0 -1");
        List<String> reversed = new ArrayList<>(own);
        Collections.reverse(reversed);

        for (int offset = 0; offset <= own.size(); offset += 13) {
            int end = Math.min(own.size(), offset + 20);
            check("by nosort limit " + offset + " 20", own.subList(offset, end));
            check("by nosort desc limit " + offset + " 20", reversed.subList(offset, end));
        }
    }

    /** Picks an order, and adds its options. Equal weights are ordered by their elements. */
    private Comparator<String> order(List<String> options) {
        String by = List.of("asc", "alpha", "by w:*:x", "by h:*->weight").get(random.nextInt(4));
        Comparator<String> order = switch (by) {
            case "asc" -> Comparator.comparingDouble(Double::parseDouble);
            case "alpha" -> Comparator.naturalOrder();
            default ->
                Comparator.<String>comparingInt(element -> weights.getOrDefault(element, 0))
                        .thenComparing(Comparator.naturalOrder());
        };
        boolean isDescending = random.nextBoolean();
        options.add(isDescending ? by + " desc" : by);
        return isDescending ? order.reversed() : order;
    }

    private void check(String options, List<String> expected) {
        client.expect(expected, "sort_ro k", options);
        client.expect(expected.size(), "sort k", options, "store out");
        client.expect(
                expected.stream()
                        .map(value -> value.replace(DecodingClient.NIL, ""))
                        .toList(),
                "lrange out 0 -1");
        client.expect(expected.isEmpty() ? 0 : 1, "exists out");
    }

    private void fill(String add) {
        for (int number : random.ints(-900, 900).distinct().limit(150).toArray()) {
            String element = Double.toString(number / 4.0);
            elements.add(element);
            client.number(add, element);
            if (random.nextInt(5) > 0) {
                weights.put(element, random.nextInt(21) - 10);
                client.expect("+OK", "set w:" + element + ":x", weights.get(element));
                client.expect(1, "hset h:" + element, "weight", weights.get(element));
            }
        }
    }
}
