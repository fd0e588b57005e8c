package io.quorate.bench.transport;

import io.quorate.api.Providers;
import io.quorate.bench.command.Checks;
import io.quorate.bench.command.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options of {@code quorate bench transport}, which its JSON report lists. */
final class TransportOptions {

    /** A payload must have room for the slot number that identifies its batch. */
    private static final int SIZE_MIN = Integer.BYTES;

    private static final int SIZE_MAX = 1 << 20;

    /** More envelopes would not fit into the bounded queue of a transport. */
    private static final int OUTSTANDING_MAX = 4_096;

    private static final long BYTES_IN_FLIGHT_MAX = 32 << 20;

    @Option(
            names = "--transports",
            split = ",",
            paramLabel = "NAME",
            description = "The transports (default: ${DEFAULT-VALUE}).")
    List<String> transports = List.of("grpc", "thrift", "inmemory");

    @Option(
            names = "--batch",
            split = ",",
            paramLabel = "N",
            description = "Envelopes that are sent together; several numbers are measured one by one"
                    + " (default: ${DEFAULT-VALUE}).")
    List<Integer> batches = List.of(64);

    @Option(
            names = "--size",
            paramLabel = "BYTES",
            description = "The payload of an envelope (default: ${DEFAULT-VALUE}).")
    int size = 128;

    @Option(
            names = "--outstanding",
            paramLabel = "N",
            description = "Envelopes in flight, for throughput (default: ${DEFAULT-VALUE}).")
    int outstanding = 1_024;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            converter = Durations.Seconds.class,
            description = "How long each case runs in each round (default: 1).")
    Duration stretch = Duration.ofSeconds(1);

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            converter = Durations.Seconds.class,
            description = "How long each case may take until its rate is flat (default: 15).")
    Duration warmUpMax = Duration.ofSeconds(15);

    @Option(
            names = "--rounds",
            paramLabel = "R",
            description = "How often each case is measured (default: ${DEFAULT-VALUE}).")
    int rounds = 10;

    @Option(
            names = "--confidence",
            paramLabel = "C",
            description = "The confidence level of the intervals (default: ${DEFAULT-VALUE}).")
    double confidence = 0.99;

    void check() {
        Checks.nonEmptySet("--transports", transports);
        Checks.notEmpty("--batch", batches);
        Checks.inRange("--size", size, SIZE_MIN, SIZE_MAX);
        Checks.inRange("--outstanding", outstanding, 1, OUTSTANDING_MAX);
        Checks.require(
                (long) size * outstanding <= BYTES_IN_FLIGHT_MAX,
                "--size times --outstanding is more than " + BYTES_IN_FLIGHT_MAX + " bytes");
        for (int batch : batches) {
            Checks.require(
                    batch >= 1 && batch <= outstanding,
                    "--batch " + batch + " is not between 1 and --outstanding " + outstanding);
        }
        Checks.rounds(stretch, rounds, confidence);
        transports.forEach(Providers.transports()::named);
    }

    /**
     * The cases to measure: every baseline and every transport, with each batch size and with a single envelope in
     * flight.
     */
    List<TransportReport.Case> cases() {
        Set<Traffic> loads = new LinkedHashSet<>();
        batches.forEach(batch -> loads.add(new Traffic(batch, outstanding / batch)));
        loads.add(Traffic.ROUND_TRIP);
        List<TransportReport.Case> cases = new ArrayList<>();
        for (Traffic load : loads) {
            NettyEcho.NAMES.forEach(name -> cases.add(new TransportReport.Case(name, load)));
            transports.forEach(name -> cases.add(new TransportReport.Case(name, load)));
        }
        return cases;
    }
}
