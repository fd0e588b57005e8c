package io.quorate.testgroup;

import io.quorate.api.EngineProvider;
import io.quorate.api.Providers;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.SubmitLimits;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What a test has chosen for its group. It does not change once the group has started. */
final class Plan {

    private static final int SIZE_MAX = 9;

    /** The last time that a group may have, so that no sum of times overflows. */
    static final Instant TIME_MAX = Instant.parse("9999-12-31T23:59:59Z");

    /**
     * Raft and Multi-Paxos replace a leader as soon as they are told that it is down. So their timeouts can be long,
     * and a busy machine causes no election. The mock engine has only its timeout.
     */
    private static final Map<String, Map<String, String>> TIMEOUTS = Map.of(
            "raft",
                    Map.of(
                            "heartbeat_interval",
                            "20ms",
                            "election_timeout_min",
                            "2s",
                            "election_timeout_max",
                            "2500ms"),
            "paxos", Map.of("heartbeat_interval", "20ms", "election_timeout", "2s"),
            "mock",
                    Map.of(
                            "heartbeat_interval",
                            "10ms",
                            "election_timeout_min",
                            "100ms",
                            "election_timeout_max",
                            "200ms"));

    private final List<Consumer<ReplicaBuilder>> adjustments = new ArrayList<>();
    private @Nullable String engine;
    private Map<String, String> settings = Map.of();
    private int size = 3;
    private @Nullable Instant start;
    private Duration outageTimeout = SubmitLimits.DEFAULT.timeout();

    void setEngine(String name, Map<String, String> given) {
        engine = Objects.requireNonNull(name, "name");
        settings = Map.copyOf(given);
    }

    void setSize(int replicas) {
        if (replicas < 1 || replicas > SIZE_MAX) {
            throw new IllegalArgumentException("a test group has 1 to " + SIZE_MAX + " replicas, not " + replicas);
        }
        size = replicas;
    }

    void setStart(Instant time) {
        // The runtime takes the time 0 to mean that a group has none yet.
        if (time.isAfter(TIME_MAX) || time.isBefore(Instant.ofEpochMilli(1))) {
            throw new IllegalArgumentException(
                    "the group's time must be after " + Instant.EPOCH + " and before the year 10000, not " + time);
        }
        start = time;
    }

    void setOutageTimeout(Duration timeout) {
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("the timeout must not be negative: " + timeout);
        }
        outageTimeout = timeout;
    }

    void addAdjustment(Consumer<ReplicaBuilder> adjustment) {
        adjustments.add(Objects.requireNonNull(adjustment, "adjustment"));
    }

    int size() {
        return size;
    }

    Instant start() {
        return (start == null ? Instant.now() : start).truncatedTo(ChronoUnit.MILLIS);
    }

    Duration outageTimeout() {
        return outageTimeout;
    }

    void applyTo(ReplicaBuilder builder) {
        String name = engineName();
        Map<String, String> all = new HashMap<>(TIMEOUTS.getOrDefault(name, Map.of()));
        all.putAll(settings);
        // The group compares the states at its end. Before, a comparison would stop a replica at a random moment.
        builder.engine(name, all)
                .digestInterval(Duration.ZERO)
                .limits(SubmitLimits.DEFAULT.withTimeout(Patience.LIMIT));
        for (Consumer<ReplicaBuilder> adjustment : adjustments) {
            adjustment.accept(builder);
        }
    }

    private String engineName() {
        Providers<EngineProvider> engines = Providers.engines();
        if (engine != null) {
            return engines.named(engine).name();
        }
        List<String> names = engines.names();
        if (names.size() == 1) {
            return names.getFirst();
        }
        throw new IllegalStateException(
                names.isEmpty()
                        ? "no engine is on the class path; add consensus-raft or consensus-paxos"
                        : "the class path has the engines %s; choose one, as in TestGroup.of(...).engine(\"%s\")"
                                .formatted(String.join(", ", names), names.getLast()));
    }
}
