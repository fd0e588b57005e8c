package io.quorate.simulation.compare;

import io.quorate.bench.command.Checks;
import io.quorate.bench.setup.Network;
import io.quorate.bench.setup.NetworkOptions;
import io.quorate.bench.throughput.LeaderFailure;
import io.quorate.bench.throughput.Workload;
import io.quorate.testkit.race.Course;
import io.quorate.testkit.race.Course.What;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which a user describes a network and a load, as for {@code quorate bench}. */
final class OwnCase {

    private static final Duration USUAL_ROUND_TRIP = Duration.ofMillis(2);
    private static final Duration USUAL_SYNC = Duration.ofMillis(1);
    private static final Duration LENGTH = Duration.ofSeconds(5);
    private static final long FAILURE_MILLIS = 3_000;
    private static final Duration FAIL_OVER_LENGTH = Duration.ofSeconds(8);
    private static final Duration FAIL_OVER_INTERVAL = Duration.ofMillis(10);

    /** A fail-over's commands are small, so that its pause is not that of a queue. */
    private static final int FAIL_OVER_BYTES_MAX = 128;

    @Mixin
    private NetworkOptions links = new NetworkOptions();

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Nodes of your case (default: 3, or as many as --rtt, --sites or --sync name).")
    private @Nullable Integer nodes;

    @Option(names = "--sizes", split = ",", paramLabel = "BYTES", description = "The size of a command (default: 128).")
    private @Nullable List<Integer> sizes;

    @Option(
            names = "--outstanding",
            split = ",",
            paramLabel = "N",
            description = "Closed loops: commands always in flight (default: 1,64; with --rates none).")
    private @Nullable List<Integer> outstanding;

    @Option(
            names = "--rates",
            split = ",",
            paramLabel = "N",
            description = "Open loops: commands a second (default: none).")
    private List<Integer> rates = List.of();

    boolean isGiven() {
        return links.isGiven() || nodes != null || sizes != null || outstanding != null || !rates.isEmpty();
    }

    private int nodes() {
        return nodes != null ? nodes : links.nodes();
    }

    /** The user's network, with those of the course {@code plain} for what is not given. */
    Network network() {
        int size = nodes();
        Checks.inRange("--nodes", size, 1, Checks.NODES_MAX);
        Network given = links.check(size);
        return new Network(
                given.roundTrips().isEmpty()
                        ? Collections.nCopies(size, Collections.nCopies(size, USUAL_ROUND_TRIP))
                        : given.roundTrips(),
                given.bitsPerSecond(),
                given.syncs().isEmpty() ? Collections.nCopies(size, USUAL_SYNC) : given.syncs());
    }

    /** A course for each load, and one for each failure of the leader, by their names. */
    Map<String, Course> courses() {
        Network network = network();
        Course empty = Course.of(nodes())
                .on(
                        new Course.Links(
                                network.roundTrips().stream()
                                        .map(OwnCase::nanos)
                                        .toList(),
                                network.bitsPerSecond() / Byte.SIZE),
                        nanos(network.syncs()));
        Map<String, Course> courses = new LinkedHashMap<>();
        List<Workload> loads = loads();
        for (Workload load : loads) {
            Duration interval = Duration.ofSeconds(1).dividedBy(Math.max(1, load.perSecond()));
            courses.put(
                    load.toString(),
                    empty.lasting(LENGTH, interval).loaded(new Course.Load(load.size(), load.outstanding())));
        }
        if (nodes() >= LeaderFailure.NODES_MIN) {
            Course light = empty.lasting(FAIL_OVER_LENGTH, FAIL_OVER_INTERVAL)
                    .loaded(new Course.Load(
                            Math.min(FAIL_OVER_BYTES_MAX, loads.get(0).size()), 0));
            courses.put(LeaderFailure.PROCESS.describe(), light.then(FAILURE_MILLIS, What.DIES, 0));
            courses.put(LeaderFailure.MACHINE.describe(), light.then(FAILURE_MILLIS, What.FALLS_SILENT, 0));
        }
        return courses;
    }

    private List<Workload> loads() {
        List<Integer> counts = Objects.requireNonNullElse(outstanding, rates.isEmpty() ? List.of(1, 64) : List.of());
        List<Integer> bytes = Objects.requireNonNullElse(sizes, List.of(128));
        Checks.loads(bytes, counts, rates);
        List<Workload> loads = new ArrayList<>();
        for (int size : bytes) {
            counts.forEach(count -> loads.add(Workload.closed(size, count)));
            rates.forEach(rate -> loads.add(Workload.open(size, rate)));
        }
        Checks.notEmpty("--outstanding", loads);
        return loads;
    }

    private static List<Long> nanos(List<Duration> times) {
        return times.stream().map(Duration::toNanos).toList();
    }
}
