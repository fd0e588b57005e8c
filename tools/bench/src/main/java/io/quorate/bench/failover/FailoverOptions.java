package io.quorate.bench.failover;

import io.quorate.bench.command.Checks;
import io.quorate.bench.command.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code quorate bench failover} that its JSON report lists. */
final class FailoverOptions {

    private static final int ROUNDS_MAX = 10_000;
    private static final int OUTSTANDING_MAX = 256;

    @Option(
            names = "--engines",
            split = ",",
            paramLabel = "NAME",
            description = "The engines (default: ${DEFAULT-VALUE}).")
    List<String> engines = List.of("raft", "paxos");

    @Option(
            names = "--transports",
            split = ",",
            paramLabel = "NAME",
            description = "The transports (default: ${DEFAULT-VALUE}).")
    List<String> transports = List.of("grpc");

    @Option(
            names = "--outstanding",
            paramLabel = "N",
            description = "Writes of 100 bytes in flight (default: ${DEFAULT-VALUE}).")
    int outstanding = 8;

    @Option(
            names = "--rounds",
            paramLabel = "R",
            description = "How often each leader is killed (default: ${DEFAULT-VALUE}).")
    int rounds = 10;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            converter = Durations.Seconds.class,
            description =
                    "How long the load runs before each kill, so that the restarted node compiles its code (default: 0.5).")
    Duration warmUp = Duration.ofMillis(FailoverBenchmark.LEAD_IN_MILLIS);

    void check() {
        Checks.nonEmptySet("--engines", engines);
        Checks.nonEmptySet("--transports", transports);
        Checks.inRange("--rounds", rounds, 1, ROUNDS_MAX);
        Checks.inRange("--outstanding", outstanding, 1, OUTSTANDING_MAX);
    }

    List<FailoverReport.Case> cases() {
        List<FailoverReport.Case> all = new ArrayList<>();
        for (String transport : transports) {
            engines.forEach(engine -> all.add(new FailoverReport.Case(engine, transport)));
        }
        return all;
    }
}
