package io.quorate.bench.groups;

import io.quorate.api.Providers;
import io.quorate.api.ReplicaNode;
import io.quorate.bench.command.Checks;
import io.quorate.bench.command.Durations;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code quorate bench groups} that its JSON report lists. */
final class GroupsOptions {
    private static final int OUTSTANDING_MAX = 8_192;
    private static final int SIZE_MAX = 1 << 20;
    private static final int ROUNDS_MAX = 1_000;

    @Option(
            names = "--groups",
            paramLabel = "N",
            description = "The groups, each with a replica on all three nodes (default: ${DEFAULT-VALUE}).")
    int groups = 1_000;

    @Option(
            names = "--engines",
            split = ",",
            paramLabel = "NAME",
            description = "The engines, which the groups take in turn (default: ${DEFAULT-VALUE}).")
    List<String> engines = List.of("raft");

    @Option(names = "--transport", paramLabel = "NAME", description = "The transport (default: ${DEFAULT-VALUE}).")
    String transport = "grpc";

    @Option(
            names = "--active",
            paramLabel = "N",
            description = "The most groups that a load calls (default: ${DEFAULT-VALUE}).")
    int active = 100;

    @Option(
            names = "--outstanding",
            paramLabel = "N",
            description = "Calls in flight, in all groups together (default: ${DEFAULT-VALUE}).")
    int outstanding = 256;

    @Option(names = "--size", paramLabel = "BYTES", description = "The size of a write (default: ${DEFAULT-VALUE}).")
    int size = 128;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            converter = Durations.Seconds.class,
            description = "How long each load is measured; idle nodes are watched twice as long (default: 4).")
    Duration stretch = Duration.ofSeconds(4);

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            converter = Durations.Seconds.class,
            description = "The longest warm-up of each load (default: 20).")
    Duration warmUpMax = Duration.ofSeconds(20);

    @Option(
            names = "--rounds",
            paramLabel = "R",
            description = "How often each load is measured (default: ${DEFAULT-VALUE}).")
    int rounds = 3;

    void check() {
        Checks.inRange("--groups", groups, 1, ReplicaNode.GROUP_MAX + 1);
        Checks.nonEmptySet("--engines", engines);
        for (String engine : engines) {
            Checks.require(
                    Providers.engines().named(engine).logFormat().isPresent(),
                    "engine '" + engine + "' keeps no log, so it does not survive the kill of all nodes");
        }
        Checks.crossesProcesses(transport);
        Checks.inRange("--active", active, 1, ReplicaNode.GROUP_MAX + 1);
        Checks.inRange("--outstanding", outstanding, 1, OUTSTANDING_MAX);
        Checks.inRange("--size", size, Integer.BYTES, SIZE_MAX);
        Checks.stretch(stretch);
        Checks.inRange("--rounds", rounds, 1, ROUNDS_MAX);
    }
}
