package io.quorate.bench.switching;

import com.google.common.io.Closer;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.bench.cluster.ServerCluster;
import io.quorate.bench.cluster.ServerNode;
import io.quorate.bench.command.BenchmarkRun;
import io.quorate.bench.command.Checks;
import io.quorate.bench.command.KillableServers;
import io.quorate.bench.report.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate bench switch}. */
@Command(
        name = "switch",
        description = {
            "Starts a cluster of server processes on this machine, changes its engine back and"
                    + " forth while writes are in flight, and measures how long they pause."
                    + " Between the changes it compares the engines.",
            "In the end every node must hold each acknowledged write exactly once."
        },
        exitCodeList = {
            "0:measured, and nothing was lost or done twice",
            "1:a write was lost or done twice, the cluster failed, or a call failed without --kill",
            "2:wrong usage"
        },
        footer = {
            "  quorate bench switch",
            "  quorate bench switch --transports grpc,thrift --report switch.html",
            "  quorate bench switch --kill --changes 50 --seed 7 --json switch.json"
        })
public final class SwitchCommand implements Callable<Integer> {

    @Mixin
    private SwitchOptions options = new SwitchOptions();

    @Option(
            names = "--logs",
            paramLabel = "FOLDER",
            description = "Keeps the nodes' output there, as TRANSPORT/node-N.log.")
    private @Nullable Path logs;

    @Mixin
    private KillableServers servers = new KillableServers();

    @Mixin
    private BenchmarkRun run = new BenchmarkRun();

    @Override
    public Integer call() throws IOException {
        return run.call(
                "switch", this::check, this::measure, (report, out) -> new SwitchReportText(report, out).print());
    }

    private void check() {
        options.check();
        for (String option : List.of("--kill-within", "--seed")) {
            Checks.require(options.kill || !run.given().has(option), option + " has no effect without --kill");
        }
        servers.check(options.engines, options.transports);
        options.engines.forEach(SwitchCommand::checkTakesOver);
        if (logs != null) {
            Checks.writableFolder("--logs", logs);
        }
    }

    private static void checkTakesOver(String name) {
        EngineProvider engine = Providers.engines().named(name);
        Membership members = Membership.initial(Member.voters("a", "b", "c"));
        try {
            engine.beginning(1, members, Settings.defaults(engine));
        } catch (ConsensusException e) {
            throw new IllegalArgumentException("engine '" + name + "' cannot take over the state of another engine", e);
        }
    }

    private SwitchReport measure(Consumer<String> progress) throws IOException, InterruptedException {
        Machine machine = Machine.now(progress);
        List<SwitchReport.Run> runs = new ArrayList<>();
        for (String transport : options.transports) {
            progress.accept("starting " + options.engine(0) + "/" + transport);
            try (Closer closer = Closer.create()) {
                ServerCluster created = servers.create(options.engine(0), transport, "wal", closer);
                closer.register(() -> keepLogs(created, transport));
                runs.add(new SwitchBenchmark(created, options, progress, closer).run(transport));
            }
        }
        return new SwitchReport(machine, options, runs);
    }

    private void keepLogs(ServerCluster created, String transport) throws IOException {
        if (logs == null) {
            return;
        }
        Path folder = Files.createDirectories(logs.resolve(transport));
        for (ServerNode node : created.cluster().nodes()) {
            Path log = node.jvm().log();
            if (Files.exists(log)) {
                Files.copy(log, folder.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }
}
