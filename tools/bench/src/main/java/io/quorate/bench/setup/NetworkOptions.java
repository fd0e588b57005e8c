package io.quorate.bench.setup;

import io.quorate.api.Setting;
import io.quorate.api.internal.TypedText;
import io.quorate.bench.command.Checks;
import io.quorate.cli.command.Amount;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe the user's {@link Network}. */
public final class NetworkOptions {

    private static final int USUAL_NODES = 3;
    private static final Duration TIME_MAX = Duration.ofSeconds(2);
    private static final long BITS_MIN = 100_000;
    private static final long BITS_MAX = 1_000_000_000_000L;

    private static final Pattern BANDWIDTH =
            Pattern.compile("(\\d{1,15}(?:\\.\\d+)?) ?([kKmMgG]?)((?i:bit(?:/s|s)?)|bps|b/s|B/s)");

    @Option(
            names = "--rtt",
            split = ",",
            paramLabel = "TIME",
            description = "Round trips between nodes: one for all, as 40ms; or from node 1, which leads,"
                    + " to each other, as 2ms,70ms (between two others the longer one); or"
                    + " by nodes or --sites, as 1-2=2ms,70ms (a bare time for the rest).")
    private List<String> roundTrips = List.of();

    @Option(
            names = "--sites",
            split = ",",
            paramLabel = "NAME",
            description = "The site of each node, as east,east,west, for --rtt east-west=70ms. Within a"
                    + " site, links have the bare time of --rtt, or no delay.")
    private List<String> sites = List.of();

    @Option(
            names = "--bandwidth",
            paramLabel = "RATE",
            description = "What each link between two nodes carries in each direction, as 100Mbit/s"
                    + " (default: no limit).")
    private @Nullable String bandwidth;

    @Option(
            names = "--sync",
            split = ",",
            paramLabel = "TIME",
            description = "How long a sync of the log takes: one time, or one for each node, as" + " 1ms,1ms,20ms.")
    private List<String> syncs = List.of();

    public boolean isGiven() {
        return !roundTrips.isEmpty() || !sites.isEmpty() || bandwidth != null || !syncs.isEmpty();
    }

    /** The number of nodes that these options imply, for a user who has named none. */
    public int nodes() {
        if (!sites.isEmpty()) {
            return sites.size();
        }
        if (syncs.size() > 1) {
            return syncs.size();
        }
        return Math.max(USUAL_NODES, hasPairs() ? 0 : roundTrips.size() + 1);
    }

    /**
     * Checks the options for a group of this size.
     *
     * @throws IllegalArgumentException if an option is invalid, or would have no effect
     */
    public Network check(int nodes) {
        Checks.require(
                nodes > 1 || (roundTrips.isEmpty() && bandwidth == null),
                "a single node has no links for --rtt or --bandwidth; raise --nodes");
        Checks.require(
                sites.isEmpty() || sites.size() == nodes,
                "--sites names " + sites.size() + " nodes, but --nodes is " + nodes);
        Checks.require(
                sites.isEmpty() || hasPairs(), "--sites needs round trips between them, as in --rtt east-west=70ms");
        return new Network(
                roundTrips.isEmpty() ? List.of() : table(nodes),
                bandwidth == null ? 0 : bitsPerSecond(bandwidth),
                syncTimes(nodes));
    }

    private boolean hasPairs() {
        return roundTrips.stream().anyMatch(each -> each.contains("="));
    }

    private List<List<Duration>> table(int nodes) {
        if (hasPairs()) {
            List<String> names = sites.isEmpty()
                    ? IntStream.rangeClosed(1, nodes).mapToObj(String::valueOf).toList()
                    : sites.stream().map(TypedText::word).toList();
            return RoundTrips.betweenSites(names, roundTrips);
        }
        List<Duration> times =
                roundTrips.stream().map(each -> time("--rtt", each)).toList();
        Checks.require(
                times.size() == 1 || times.size() == nodes - 1,
                "--rtt has %d times for %s: give one, or one for each node but the first, or name pairs as in 1-2=2ms"
                        .formatted(times.size(), Amount.of(nodes, "nodes")));
        return RoundTrips.fromFirst(times.size() == 1 ? Collections.nCopies(nodes - 1, times.get(0)) : times);
    }

    private List<Duration> syncTimes(int nodes) {
        List<Duration> times = syncs.stream().map(each -> time("--sync", each)).toList();
        Checks.require(
                times.size() <= 1 || times.size() == nodes,
                "--sync has %d times for %s: give one, or one for each node"
                        .formatted(times.size(), Amount.of(nodes, "nodes")));
        return times.size() == 1 ? Collections.nCopies(nodes, times.get(0)) : times;
    }

    /** A number other than 0 needs its unit, since other options count in seconds. */
    static Duration time(String option, String text) {
        String typed = TypedText.stripped(text).toLowerCase(Locale.ROOT);
        Optional<Duration> parsed = Setting.parseDuration(typed.equals("0") ? "0s" : typed);
        Checks.require(
                parsed.isPresent(), option + " takes times with a unit, such as 0.5ms or 70ms, not '" + text + "'");
        Duration time = parsed.orElseThrow();
        Checks.require(time.compareTo(TIME_MAX) <= 0, option + " " + text + " is more than 2s");
        return time;
    }

    private static long bitsPerSecond(String text) {
        Matcher parts = BANDWIDTH.matcher(TypedText.stripped(text));
        Checks.require(
                parts.matches(), "--bandwidth takes a rate such as 100Mbit/s, 1Gbit/s or 20MB/s, not '" + text + "'");
        String prefix = parts.group(2).toLowerCase(Locale.ROOT);
        double bits = Double.parseDouble(parts.group(1))
                * Math.pow(1_000, prefix.isEmpty() ? 0 : "kmg".indexOf(prefix) + 1)
                * (parts.group(3).equals("B/s") ? Byte.SIZE : 1);
        Checks.require(
                bits >= BITS_MIN && bits <= BITS_MAX,
                "--bandwidth " + text + " is not between 100kbit/s and 1000Gbit/s");
        return Math.round(bits);
    }
}
