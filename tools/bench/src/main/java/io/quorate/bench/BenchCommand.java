package io.quorate.bench;

import io.quorate.bench.command.BenchmarkRun;
import io.quorate.bench.counter.CounterCommand;
import io.quorate.bench.engine.EngineBenchmark;
import io.quorate.bench.engine.EngineOptions;
import io.quorate.bench.engine.OverloadOptions;
import io.quorate.bench.engine.OverloadReport;
import io.quorate.bench.failover.FailoverCommand;
import io.quorate.bench.groups.GroupsCommand;
import io.quorate.bench.server.ServerCommand;
import io.quorate.bench.setup.SettingOptions;
import io.quorate.bench.snapshot.SnapshotCommand;
import io.quorate.bench.switching.SwitchCommand;
import io.quorate.bench.throughput.ClusterReportText;
import io.quorate.bench.transport.TransportCommand;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate bench}: the benchmark of engines, and the parent of the other benchmarks. */
@Command(
        name = "bench",
        description = {
            "Measures clusters of engines, transports, storages and settings side by side,"
                    + " interleaved over rounds, and says which is better at latency, capacity, bytes"
                    + " between nodes and the pause of a failover. It calls submit and read of a"
                    + " replica, as an application does.",
            "Describe your own case with --workload, --rtt, --bandwidth, --sync, --set or --vary;"
                    + " it then runs over gRPC and with a log on disk. Without these, there is"
                    + " neither a network nor a disk, and a state machine returns each command."
        },
        exitCodeList = {
            "0:measured",
            "1:an operation, a failover or a cluster failed, or its replicas differ",
            "2:wrong usage"
        },
        footer = {
            "  quorate bench --workload my-app.jar --rtt 2ms,70ms --sync 1ms --report ab.html",
            "  quorate bench --sites a,a,b,b,c --rtt a-b=20ms,a-c=70ms,b-c=80ms --bandwidth 1Gbit/s",
            "  quorate bench --engines paxos --nodes 5 --vary quorum=majority,simple:4,2",
            "  quorate bench --engines raft --rtt 10ms --reads 90 --vary lease_reads=false,true",
            "  quorate bench --engines raft,paxos --outstanding 64,256",
            "  quorate bench --engines raft,paxos --nodes 3,5,7 --rounds 2",
            "  quorate bench --engines raft --transports inmemory,grpc,thrift --storage memory,wal",
            "  quorate bench --engines raft,raft --rounds 5     (there should be no difference)",
            "  quorate bench --engines raft --outstanding 256 --writes propose,submit,forward",
            "  quorate bench --engines mock --rates 1000,5000 --json out.json",
            "  quorate bench --engines raft,paxos --storage wal --processes --report out.html",
            "  quorate bench --engines raft --overload 1 --seconds 15 --rounds 1 --plot out.svg",
            "  quorate bench server",
            "  quorate bench transport",
            "  quorate bench failover",
            "  quorate bench counter",
            "  quorate bench switch",
            "  quorate bench snapshot",
            "  quorate bench groups"
        },
        subcommands = {
            ServerCommand.class,
            TransportCommand.class,
            FailoverCommand.class,
            CounterCommand.class,
            SwitchCommand.class,
            SnapshotCommand.class,
            GroupsCommand.class
        })
final class BenchCommand implements Callable<Integer> {

    @Mixin
    private EngineOptions options = new EngineOptions();

    @Mixin
    private OverloadOptions overload = new OverloadOptions();

    @Mixin
    private BenchmarkRun run = new BenchmarkRun();

    @Override
    public Integer call() throws IOException {
        SettingOptions.refuseVariables(System.getenv());
        if (overload.isSelected()) {
            return run.call(
                    null,
                    () -> overload.check(options, run.given()),
                    progress -> overload.run(options, progress),
                    OverloadReport::print);
        }
        run.given().refuse("needs --overload", "--plot");
        if (run.given().has("--workload") || run.given().has("--workload-class")) {
            run.given().refuse("would have no effect on the commands of a workload", "--sizes");
        }
        return run.call(
                "engines",
                options::check,
                progress -> EngineBenchmark.run(options, progress),
                ClusterReportText::print);
    }
}
