package io.quorate.bench.command;

import io.quorate.bench.report.HtmlReport;
import io.quorate.bench.report.JsonFile;
import io.quorate.bench.report.Machine;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.EndedByShutdown;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.ShellWord;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.UsageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs any benchmark and writes its results. */
final class BenchRun {

    /** The kinds of results that a page can show. */
    private static final List<String> WITH_PAGE =
            List.of("engines", "failover", "switch", "transport");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec bench = CommandSpec.create();

    @Option(
            names = "--json",
            paramLabel = "FILE",
            description = "Writes every sample to this file.")
    private @Nullable Path json;

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "Writes a page to this file; a browser shows it without a network.")
    private @Nullable Path page;

    /** A benchmark with valid options. */
    interface Benchmark<R> {
        R run() throws IOException, InterruptedException;
    }

    /**
     * Runs a benchmark, and returns the exit code.
     *
     * @param kind the kind of its result, as {@link HtmlReport.Content} names it
     * @param err receives messages about the progress
     * @param maker creates the benchmark with the receiver of its progress; throws an {@link
     *     IllegalArgumentException} that names a mistake in the options
     * @param printer prints the result, and returns the exit code
     * @throws UsageException if the options are invalid
     */
    <R> int call(
            String kind,
            PrintWriter err,
            Function<Consumer<String>, Benchmark<R>> maker,
            ToIntFunction<R> printer)
            throws IOException {
        if (page != null && !WITH_PAGE.contains(kind)) {
            throw new UsageException("this benchmark has no page: leave out --report");
        }
        Benchmark<R> benchmark;
        try {
            if (json != null) {
                JsonFile.check(json);
            }
            if (page != null) {
                JsonFile.check(page);
            }
            benchmark = maker.apply(line -> err.println("bench: " + line));
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        }
        System.setProperty(Machine.TYPED, typed());
        try {
            return EndedByShutdown.run(() -> run(kind, benchmark, printer));
        } catch (InterruptedException e) {
            err.println("bench: interrupted");
            return ExitCode.FAILED;
        }
    }

    /** The command line as a shell takes it. */
    private String typed() {
        return Stream.concat(
                        Stream.of(TypedName.get()),
                        bench.root().commandLine().getParseResult().originalArgs().stream())
                .map(ShellWord::of)
                .collect(Collectors.joining(" "));
    }

    private <R> int run(String kind, Benchmark<R> benchmark, ToIntFunction<R> printer)
            throws IOException, InterruptedException {
        R report = benchmark.run();
        int exit = printer.applyAsInt(report);
        if (json != null) {
            JsonFile.write(json, report);
        }
        if (page != null) {
            HtmlReport.write(page, new HtmlReport.Content(kind, report));
        }
        return exit;
    }

    /** A figure without digits that are noise. */
    static String number(double value) {
        return String.format(Locale.ROOT, value < 10 ? "%.2f" : "%.1f", value);
    }

    /** The load of the machine besides the benchmark. */
    static String load(Machine machine) {
        return "Load before: "
                + number(machine.loadBefore())
                + " on "
                + Amount.of(machine.processors(), "processors")
                + ".";
    }
}
