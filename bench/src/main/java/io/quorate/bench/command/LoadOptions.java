package io.quorate.bench.command;

import io.quorate.cli.command.OptionValues;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of the load that a benchmark puts on clusters, whatever they serve. */
final class LoadOptions {

    @Option(
            names = "--sizes",
            split = ",",
            paramLabel = "BYTES",
            description = "The size of a command or value (default: ${DEFAULT-VALUE}).")
    private List<Integer> sizes = List.of(128);

    @Option(
            names = "--rates",
            split = ",",
            paramLabel = "N",
            description =
                    "Open loops: operations a second, with latencies from when each was due"
                            + " (default: none).")
    private List<Integer> rates = List.of();

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "How long each case runs in each round (default: ${DEFAULT-VALUE}).")
    private double seconds = 2;

    List<Integer> sizes() {
        return sizes;
    }

    List<Integer> rates() {
        return rates;
    }

    /**
     * @throws IllegalArgumentException if it is negative or beyond a day
     */
    Duration stretch() {
        return OptionValues.seconds("--seconds", seconds);
    }
}
