package io.quorate.bench.setup;

import io.quorate.api.internal.TypedText;
import io.quorate.bench.command.Checks;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** Turns the notations of {@code --rtt} into a table of the round trips between all nodes. */
final class RoundTrips {

    /** The key of the time that names no pair. */
    private static final Set<String> REST = Set.of();

    private RoundTrips() {}

    /** From the round trips of node 1 to the others. Between two of those, the longer one counts. */
    static List<List<Duration>> fromFirst(List<Duration> times) {
        return table(
                times.size() + 1,
                (a, b) -> Collections.max(IntStream.of(a, b)
                        .filter(node -> node > 0)
                        .mapToObj(node -> times.get(node - 1))
                        .toList()));
    }

    /**
     * @param sites the site of each node
     * @param entries such as {@code east-west=70ms}, and at most one bare time
     */
    static List<List<Duration>> betweenSites(List<String> sites, List<String> entries) {
        Map<Set<String>, Duration> times = new HashMap<>();
        for (String entry : entries) {
            int equals = entry.indexOf('=');
            Set<String> pair = equals < 0 ? REST : pair(sites, entry.substring(0, equals));
            Checks.require(
                    times.put(pair, NetworkOptions.time("--rtt", entry.substring(equals + 1))) == null,
                    "--rtt has a second time for the same links: " + entry);
        }
        Set<Set<String>> unused = new HashSet<>(times.keySet());
        List<List<Duration>> table = table(sites.size(), (a, b) -> {
            Set<String> pair = Set.copyOf(List.of(sites.get(a), sites.get(b)));
            Set<String> key = times.containsKey(pair) ? pair : REST;
            Checks.require(
                    times.containsKey(key) || pair.size() == 1,
                    "--rtt lacks %s-%s=TIME, or a bare time for the rest".formatted(sites.get(a), sites.get(b)));
            unused.remove(key);
            return times.getOrDefault(key, Duration.ZERO);
        });
        Checks.require(
                unused.isEmpty(),
                "--rtt has a time that applies to no link: a bare one beside all pairs, or one within a site of one node");
        return table;
    }

    /** The names of sites may have hyphens too, as {@code eu-west-us-east} has. */
    private static Set<String> pair(List<String> sites, String typed) {
        for (String a : sites) {
            for (String b : sites) {
                if (TypedText.word(typed).equals(a + "-" + b)) {
                    return Set.copyOf(List.of(a, b));
                }
            }
        }
        throw new IllegalArgumentException("--rtt: '%s' is no pair of %s; --nodes and --sites say which there are"
                .formatted(typed, String.join(", ", sites.stream().distinct().toList())));
    }

    private static List<List<Duration>> table(int nodes, BiFunction<Integer, Integer, Duration> between) {
        return IntStream.range(0, nodes)
                .mapToObj(a -> IntStream.range(0, nodes)
                        .mapToObj(b -> a == b ? Duration.ZERO : between.apply(a, b))
                        .toList())
                .toList();
    }
}
