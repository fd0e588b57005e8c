package io.quorate.bench.engine;

import io.quorate.bench.command.Checks;
import io.quorate.bench.command.Durations;
import io.quorate.bench.report.JsonFile;
import io.quorate.cli.command.GivenOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code quorate bench} measures clusters beyond their capacity. */
public final class OverloadOptions {

    private static final Duration COST_MIN = Duration.ofNanos(100_000);
    private static final Duration COST_MAX = Duration.ofMillis(100);

    @Option(
            names = "--overload",
            paramLabel = "MS",
            converter = Durations.Millis.class,
            description = "Lets each command take this long to apply, submits from half to ten times"
                    + " that capacity, and counts successes, refusals as Overloaded, and other failures.")
    private @Nullable Duration applyCost;

    @Option(
            names = "--plot",
            paramLabel = "FILE",
            description = "With --overload: writes successful against offered calls to this SVG file.")
    private @Nullable Path plot;

    public boolean isSelected() {
        return applyCost != null;
    }

    /** Checks these options, and the others for use with them. */
    public void check(EngineOptions options, GivenOptions given) {
        Duration cost = Objects.requireNonNull(applyCost);
        Checks.require(
                cost.compareTo(COST_MIN) >= 0 && cost.compareTo(COST_MAX) <= 0,
                "--overload must be between 0.1 and 100 ms");
        if (plot != null) {
            JsonFile.checkWritable(plot);
        }
        options.checkOverload(given);
    }

    /** Runs the benchmark with options that have been checked, and writes its plot. */
    public OverloadReport run(EngineOptions options, Consumer<String> progress)
            throws IOException, InterruptedException {
        OverloadReport report = new OverloadBenchmark(options, Objects.requireNonNull(applyCost), progress).run();
        if (plot != null) {
            Files.writeString(plot, new OverloadPlot(report.capacity(), report.summaries()).svg());
        }
        return report;
    }
}
