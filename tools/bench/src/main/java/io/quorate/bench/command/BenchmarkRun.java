package io.quorate.bench.command;

import io.quorate.admin.status.ShellWord;
import io.quorate.bench.report.HtmlReport;
import io.quorate.bench.report.JsonFile;
import io.quorate.bench.report.Machine;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.EndedByShutdown;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.UsageException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The mixin that runs a benchmark for a command, and writes the files of its results. */
@Command(mixinStandardHelpOptions = true, exitCodeListHeading = "%nExit codes:%n", footerHeading = "%nExamples:%n")
public final class BenchmarkRun {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    @Option(names = "--json", paramLabel = "FILE", description = "Writes every sample to this file.")
    private @Nullable Path json;

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "Writes an HTML page to this file; a browser shows it without a network.")
    private @Nullable Path page;

    /** A benchmark, which reports its progress line by line and returns a report of type R. */
    public interface Benchmark<R> {
        R run(Consumer<String> progress) throws IOException, InterruptedException;
    }

    /**
     * Checks the options, runs the benchmark, prints and writes its report, and returns the exit code. Ctrl-C
     * interrupts the benchmark and gives it time to clean up.
     *
     * @param view the name of the HTML layout for this kind of report; null if there is none
     * @param check throws {@link IllegalArgumentException} if an option is invalid
     * @param printer prints the report, and returns whether the result is good
     */
    public <R> int call(
            @Nullable String view, Runnable check, Benchmark<R> benchmark, BiPredicate<R, PrintWriter> printer)
            throws IOException {
        try {
            Checks.require(page == null || view != null, "this benchmark has no page: leave out --report");
            given().refuseThoseOfParent();
            Checks.require(json == null || !json.equals(page), "--json and --report name the same file");
            Stream.of(json, page).filter(Objects::nonNull).forEach(JsonFile::checkWritable);
            check.run();
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        }
        System.setProperty(Machine.COMMAND_PROPERTY, commandLine());
        try {
            return EndedByShutdown.run(() -> {
                R report = benchmark.run(this::progress);
                boolean good = printer.test(report, command.commandLine().getOut());
                write(view, report);
                return good ? ExitCode.DONE : ExitCode.FAILED;
            });
        } catch (InterruptedException e) {
            progress("interrupted");
            return ExitCode.FAILED;
        }
    }

    /** The options that the user gave on the command line. */
    public GivenOptions given() {
        return GivenOptions.of(command);
    }

    /** Where progress and warnings go. */
    public PrintWriter err() {
        return command.commandLine().getErr();
    }

    private void progress(String line) {
        err().println("bench: " + line);
    }

    private void write(@Nullable String view, Object report) throws IOException {
        if (json != null) {
            JsonFile.write(json, report);
        }
        if (page != null && view != null) {
            HtmlReport.write(page, view, report);
        }
    }

    /** The command line, quoted for a shell. */
    private String commandLine() {
        return Stream.concat(
                        Stream.of(TypedName.get()),
                        command.root().commandLine().getParseResult().originalArgs().stream())
                .map(ShellWord::of)
                .collect(Collectors.joining(" "));
    }
}
