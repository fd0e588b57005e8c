package io.quorate.bench.switching;

import io.quorate.bench.command.Checks;
import io.quorate.bench.command.Durations;
import io.quorate.kv.protocol.KvProtocol;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of {@code quorate bench switch} that its JSON report lists. */
final class SwitchOptions {

    private static final int CHANGES_MAX = 1_000;
    private static final int OUTSTANDING_MAX = 256;
    private static final int KILL_WITHIN_MILLIS_MAX = 60_000;

    @Option(
            names = "--engines",
            split = ",",
            paramLabel = "NAME",
            description = "Two engines; the cluster starts with the first (default: ${DEFAULT-VALUE}).")
    List<String> engines = List.of("raft", "paxos");

    @Option(
            names = "--transports",
            split = ",",
            paramLabel = "NAME",
            description = "The transports, a cluster for each (default: ${DEFAULT-VALUE}).")
    List<String> transports = List.of("grpc");

    @Option(
            names = "--protocol",
            paramLabel = "NAME",
            description = "How the client writes: grpc or thrift (default: ${DEFAULT-VALUE}).")
    String protocol = KvProtocol.DEFAULT;

    @Option(
            names = "--changes",
            paramLabel = "N",
            description = "How often the engine changes; there and back are two (default:" + " ${DEFAULT-VALUE}).")
    int changes = 20;

    @Option(
            names = "--outstanding",
            paramLabel = "N",
            description = "Writes of 100 bytes in flight (default: ${DEFAULT-VALUE}).")
    int outstanding = 64;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            converter = Durations.Seconds.class,
            description = "How long an engine is measured between changes (default: 1).")
    Duration stretch = Duration.ofSeconds(1);

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            converter = Durations.Seconds.class,
            description = "How long each engine serves before it is first measured (default: 10).")
    Duration warmUp = Duration.ofSeconds(10);

    @Option(
            names = "--kill",
            description = "Kills a random node (SIGKILL) at a random moment of each change, and"
                    + " restarts it. Writes in flight there end with an unknown outcome.")
    boolean kill;

    @Option(
            names = "--kill-within",
            paramLabel = "MILLIS",
            converter = Durations.Millis.class,
            description = "The latest moment of the first kill, from the request (default: 500). It"
                    + " then adapts, so that about half of the kills come before the response.")
    Duration killWithin = Duration.ofMillis(500);

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "The seed of the nodes and moments of kills (default: ${DEFAULT-VALUE}).")
    long seed = 1;

    void check() {
        Checks.require(
                engines.size() == 2 && !engines.get(0).equals(engines.get(1)),
                "--engines must name two different engines, such as raft,paxos");
        Checks.nonEmptySet("--transports", transports);
        Checks.inRange("--changes", changes, 1, CHANGES_MAX);
        Checks.inRange("--outstanding", outstanding, 1, OUTSTANDING_MAX);
        Checks.inRange("--kill-within", killWithin.toMillis(), 1, KILL_WITHIN_MILLIS_MAX);
        Checks.stretch(stretch);
        KvProtocol.all().named(protocol);
    }

    /** The engine that runs after {@code generation} engine changes. */
    String engine(int generation) {
        return engines.get(generation % 2);
    }
}
