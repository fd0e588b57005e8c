package io.quorate.bench.setup;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The links and disks of a group. Nodes are numbered from 1.
 *
 * @param roundTrips for each node, the round trip to each node; empty if links have no delay
 * @param bitsPerSecond what each link carries in each direction; 0 for no limit
 * @param syncs for each node, the least time that a sync of its log takes; empty for no such time
 */
public record Network(List<List<Duration>> roundTrips, long bitsPerSecond, List<Duration> syncs) {

    /** This machine, as it is. */
    public static final Network NONE = new Network(List.of(), 0, List.of());

    public Duration roundTrip(int from, int to) {
        return roundTrips.isEmpty() ? Duration.ZERO : roundTrips.get(from - 1).get(to - 1);
    }

    public Duration sync(int node) {
        return syncs.isEmpty() ? Duration.ZERO : syncs.get(node - 1);
    }

    /** Whether the links have a delay or a limit. */
    public boolean hasLinks() {
        return !roundTrips.isEmpty() || bitsPerSecond > 0;
    }

    /** In words; empty for {@link #NONE}. */
    public String describe() {
        List<String> parts = new ArrayList<>();
        if (roundTrips.size() > 1) {
            parts.add("round trips of " + describeRoundTrips());
        }
        if (bitsPerSecond > 0) {
            parts.add(decimal(bitsPerSecond, 6) + " Mbit/s on each link");
        }
        if (!syncs.isEmpty()) {
            List<String> times = syncs.stream().map(Network::millis).toList();
            parts.add("syncs of " + (Set.copyOf(times).size() == 1 ? times.get(0) : String.join(", ", times)));
        }
        return String.join("; ", parts);
    }

    private String describeRoundTrips() {
        List<String> pairs = new ArrayList<>();
        boolean areEqual = true;
        for (int from = 1; from <= roundTrips.size(); from++) {
            for (int to = from + 1; to <= roundTrips.size(); to++) {
                pairs.add(millis(roundTrip(from, to)) + " (" + from + "-" + to + ")");
                areEqual &= roundTrip(from, to).equals(roundTrip(1, 2));
            }
        }
        return areEqual ? millis(roundTrip(1, 2)) : String.join(", ", pairs);
    }

    private static String millis(Duration time) {
        return decimal(time.toNanos(), 6) + " ms";
    }

    private static String decimal(long units, int places) {
        return BigDecimal.valueOf(units, places).stripTrailingZeros().toPlainString();
    }
}
