package io.quorate.cli.demo;

import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.EndedByShutdown;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.UsageException;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate demo}. */
@Command(
        name = "demo",
        description = {
            "Starts replicas in one process, puts a load on them, and checks the outcome.",
            "Exit code 0 only if the workload's check passes and all replicas agree."
        },
        footer = {
            "  quorate demo",
            "  quorate demo --nodes 5 --ops 50000 --kill-leader",
            "  quorate demo --engine paxos --storage memory --store memory --json",
            "  quorate demo --transport thrift --tls",
            "  quorate demo --protocol thrift",
            "  quorate demo --workload list-append --ops 2000 --kill-leader",
            "  quorate demo --workload registers --ops 2000 --history histories",
            "  quorate demo --ops 0"
        })
public final class DemoCommand extends BaseCommand {

    @Mixin
    private DemoOptions options = new DemoOptions();

    @Option(names = "--json", description = "The last line is one JSON object.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        GivenOptions given = GivenOptions.of(spec);
        options.takePartsFromSets(given);
        options.validate();
        if (options.ops == 0) {
            given.ignore("with --ops 0", "--workload", "--seed", "--kill-leader", "--history", "--json", "--output");
        }
        Demo demo = new Demo(options, err());
        try {
            return EndedByShutdown.run(() -> run(demo));
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        } catch (InterruptedException e) {
            err().println("demo: interrupted; the cluster is gone");
            return options.ops == 0 ? ExitCode.DONE : ExitCode.FAILED;
        }
    }

    private int run(Demo demo) throws IOException, InterruptedException {
        if (options.ops == 0) {
            demo.keepUp();
            return ExitCode.DONE;
        }
        DemoReport report = demo.run();
        report.print(out(), options.workload);
        if (json) {
            out().println(report.toJson(options));
        }
        return report.isGood() ? ExitCode.DONE : ExitCode.FAILED;
    }
}
