package io.quorate.bench.failover;

import com.google.common.io.Closer;
import io.quorate.api.Providers;
import io.quorate.bench.cluster.ServerCluster;
import io.quorate.bench.command.BenchmarkRun;
import io.quorate.bench.command.Checks;
import io.quorate.bench.command.KillableServers;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate bench failover}. */
@Command(
        name = "failover",
        description = {
            "Starts clusters of server processes on this machine, kills their leaders again and"
                    + " again while writes are in flight, and measures the time until the next"
                    + " write is served.",
            "Exits with 0 only if nothing acknowledged was lost and all nodes agree in the end."
        },
        exitCodeList = {"0:measured, and nothing was lost", "1:something was lost, or failed", "2:wrong usage"},
        footer = {
            "  quorate bench failover",
            "  quorate bench failover --engines raft --transports grpc,thrift --rounds 100",
            "  quorate bench failover --nodes 5 --outstanding 64 --json failover.json"
        })
public final class FailoverCommand implements Callable<Integer> {

    @Mixin
    private FailoverOptions options = new FailoverOptions();

    @Option(
            names = "--storage",
            paramLabel = "NAME",
            description = "The storage of the engines' logs (default: ${DEFAULT-VALUE}). It must"
                    + " survive the kill of its process, since killed nodes are restarted.")
    private String storage = "wal";

    @Mixin
    private KillableServers servers = new KillableServers();

    @Mixin
    private BenchmarkRun run = new BenchmarkRun();

    @Override
    public Integer call() throws IOException {
        return run.call(
                "failover",
                this::check,
                progress -> FailoverBenchmark.run(options, this::create, progress),
                FailoverReportText::print);
    }

    private void check() {
        options.check();
        servers.check(options.engines, options.transports);
        Checks.require(
                Providers.storages().named(storage).survivesProcess(),
                "storage '" + storage + "' does not survive a killed process");
    }

    private FailoverBenchmark.Subject create(FailoverReport.Case parts, Closer closer) throws IOException {
        ServerCluster created = servers.create(parts.engine(), parts.transport(), storage, closer);
        return new FailoverBenchmark.Subject(
                created.cluster(), created::write, ElectionTimeout.of(created.nodeConfig()));
    }
}
