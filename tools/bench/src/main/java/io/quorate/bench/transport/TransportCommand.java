package io.quorate.bench.transport;

import io.quorate.bench.command.BenchmarkRun;
import io.quorate.bench.report.Figures;
import io.quorate.cli.command.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate bench transport}. */
@Command(
        name = "transport",
        description = {
            "Sends envelopes to a second process, which sends them back, and compares that"
                    + " with two bare Netty echoes of the same batches: one of bytes that are not"
                    + " parsed, and one of frames that are copied out one by one.",
            "A transport that does not cross processes has both ends in this one."
        },
        exitCodeList = {"0:measured", "1:failed", "2:wrong usage"},
        footer = {
            "  quorate bench transport",
            "  quorate bench transport --transports grpc --batch 1,16,64 --rounds 20",
            "  quorate bench transport --seconds 0.5 --json transport.json"
        })
public final class TransportCommand implements Callable<Integer> {

    @Mixin
    private TransportOptions options = new TransportOptions();

    @Mixin
    private BenchmarkRun run = new BenchmarkRun();

    @Override
    public Integer call() throws IOException {
        return run.call(
                "transport", options::check, progress -> new TransportBenchmark(options, progress).run(), this::print);
    }

    private boolean print(TransportReport report, PrintWriter out) {
        Table table = new Table(
                "transport",
                "load",
                "envelopes/s",
                "p50 µs",
                "p99 µs",
                "CPU µs each",
                "rate × netty",
                "rate × netty-frames",
                "p50 × netty",
                "p50 × netty-frames");
        for (TransportReport.Summary summary : report.summaries()) {
            List<TransportReport.Comparison> ratios = summary.comparisons();
            table.row(
                    summary.measured().transport(),
                    summary.measured().load(),
                    Math.round(summary.envelopesPerSecond()),
                    Figures.number(summary.p50Micros()),
                    Figures.number(summary.p99Micros()),
                    Figures.number(summary.cpuMicrosPerEnvelope()),
                    ratios.isEmpty() ? "" : ratios.get(0).throughput(),
                    ratios.isEmpty() ? "" : ratios.get(1).throughput(),
                    ratios.isEmpty() ? "" : ratios.get(0).p50(),
                    ratios.isEmpty() ? "" : ratios.get(1).p50());
        }
        table.print(out);
        out.println();
        for (TransportReport.Summary summary : report.summaries()) {
            summary.comparisons().forEach(comparison -> out.println(comparison.verdict()));
        }
        out.println(Figures.method(options.rounds, options.confidence) + ". " + Figures.load(report.machine()));
        return true;
    }
}
