package io.quorate.bench.switching;

import io.quorate.bench.failover.ClusterWaits;
import io.quorate.bench.failover.ServerCluster;
import io.quorate.bench.failover.Timeline;
import io.quorate.bench.failover.WriteLoad;
import io.quorate.bench.failover.WriteLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Takes one cluster through stretches and changes in turn, under a load that never stops. */
final class SwitchRounds {

    /** A pause that begins so soon after the completion of a change still counts as its pause. */
    private static final Duration LEAD_OUT = Duration.ofMillis(300);

    private final String transport;
    private final SwitchCluster cluster;
    private final SwitchOptions options;
    private final Consumer<String> progress;
    private final ClusterWaits waits;
    private final Operator operator;
    private final WriteLog log = new WriteLog();
    private final List<ChangeSample> changes = new ArrayList<>();
    private final List<StretchSample> stretches = new ArrayList<>();
    private final List<Integer> served = new ArrayList<>();
    private long originNanos;

    SwitchRounds(
            String transport,
            SwitchCluster cluster,
            SwitchOptions options,
            Consumer<String> progress) {
        this.transport = transport;
        this.cluster = cluster;
        this.options = options;
        this.progress = progress;
        this.waits = new ClusterWaits(transport, cluster.servers());
        this.operator = new Operator(cluster, waits, options);
    }

    SwitchRun run() throws IOException, InterruptedException {
        waits.start();
        originNanos = System.nanoTime();
        try (WriteLoad load = new WriteLoad(cluster::append, log, options.outstanding())) {
            stretch(load, 0);
            for (int generation = 1; generation <= options.changes(); generation++) {
                change(load, generation);
                stretch(load, generation);
            }
            load.end();
        }
        return new SwitchRun(
                transport,
                SwitchRun.Pauses.of(changes, stretches),
                changes.stream().filter(ChangeSample::isHit).count(),
                audit(),
                cluster.failures(),
                EngineComparison.of(stretches),
                changes,
                stretches,
                served);
    }

    private void stretch(WriteLoad load, int generation) throws InterruptedException {
        if (generation < options.engines().size()) {
            serve(load, options.warmUp());
        }
        long from = System.nanoTime();
        long to = serve(load, options.stretch());
        stretches.add(StretchSample.of(options.engine(generation), drain(load), from, to));
    }

    private void change(WriteLoad load, int generation) throws IOException, InterruptedException {
        int failedBefore = log.unknown() + log.refused();
        Change change = operator.change(generation);
        long to = serve(load, LEAD_OUT);
        int failed = log.unknown() + log.refused() - failedBefore;
        ChangeSample sample = change.sample(drain(load), originNanos, to, failed);
        changes.add(sample);
        ChangeSample.Kill kill = sample.kill();
        progress.accept(
                String.format(
                        Locale.ROOT,
                        "change %d of %d, to %s: writes paused %.0f ms%s",
                        generation,
                        options.changes(),
                        sample.engine(),
                        sample.pauseMillis(),
                        kill == null ? "" : "; killed node " + kill.node()));
    }

    /** Lets time pass, and then a write, so that the moment it returns cuts no pause short. */
    private long serve(WriteLoad load, Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
        long from = System.nanoTime();
        waits.await(
                "writes to be served",
                () -> {
                    load.check();
                    return load.timeline().firstBegunFrom(from).isPresent();
                });
        return System.nanoTime();
    }

    private Timeline drain(WriteLoad load) {
        Timeline past = load.timeline().drain();
        past.addTo(served, originNanos);
        return past;
    }

    private Audit audit() throws InterruptedException {
        progress.accept("reading all that the nodes hold");
        ServerCluster servers = cluster.servers();
        Set<String> digests = waits.awaitDigests();
        List<Audit.Holdings> nodes = new ArrayList<>();
        servers.nodes().forEach(node -> nodes.add(number -> servers.readAll(node, number)));
        return Audit.of(log, nodes, digests);
    }
}
