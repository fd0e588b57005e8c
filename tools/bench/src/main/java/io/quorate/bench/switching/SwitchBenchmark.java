package io.quorate.bench.switching;

import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import io.quorate.bench.cluster.Audit;
import io.quorate.bench.cluster.AuditedLoad;
import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.cluster.ServerCluster;
import io.quorate.bench.cluster.ServerNode;
import io.quorate.bench.cluster.Timeline;
import io.quorate.bench.cluster.WriteLog;
import io.quorate.bench.load.Outcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.Mutation;
import io.quorate.kv.Transaction;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.protocol.KvProtocol;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Changes the engine of one cluster back and forth under a load that never stops, and measures a stretch of steady
 * operation before and after each change.
 */
final class SwitchBenchmark {

    /** A pause that begins this soon after a change has completed is still attributed to the change. */
    private static final Duration LEAD_OUT = Duration.ofMillis(300);

    private final Cluster<ServerNode> cluster;
    private final KvClient client;
    private final EngineChanger changer;
    private final SwitchOptions options;
    private final Consumer<String> progress;
    private final WriteLog log = new WriteLog();
    private final List<ChangeSample> changes = new ArrayList<>();
    private final List<StretchSample> stretches = new ArrayList<>();
    private final List<Integer> served = new ArrayList<>();
    private long originNanos;

    SwitchBenchmark(ServerCluster servers, SwitchOptions options, Consumer<String> progress, Closer closer)
            throws IOException {
        servers.enableAdminCalls();
        KvAdmin admin = KvAdmin.create(servers.clientConfig(KvProtocol.DEFAULT, ServerCluster.CALL_TIMEOUT));
        closer.register(admin::close);
        this.cluster = servers.cluster();
        this.client = servers.connect(servers.clientConfig(options.protocol, ServerCluster.CALL_TIMEOUT));
        this.changer = new EngineChanger(cluster, admin, options);
        this.options = options;
        this.progress = progress;
    }

    /**
     * Starts the nodes, runs all changes, and audits the nodes' data.
     *
     * @throws IllegalStateException if the cluster does not serve, a change fails, or a node does not catch up
     */
    SwitchReport.Run run(String transport) throws IOException, InterruptedException {
        cluster.start();
        originNanos = System.nanoTime();
        try (AuditedLoad load = new AuditedLoad(cluster, log, this::append, options.outstanding)) {
            measureStretch(load, 0);
            for (int generation = 1; generation <= options.changes; generation++) {
                measureChange(load, generation);
                measureStretch(load, generation);
            }
            load.stop();
        }
        progress.accept("reading all data of the nodes");
        return new SwitchReport.Run(
                transport,
                SwitchReport.Pauses.of(changes, stretches),
                changes.stream().filter(ChangeSample::isKillDuringChange).count(),
                Audit.of(cluster, log),
                log.failureReasons(),
                EngineComparison.of(stretches),
                changes,
                stretches,
                served);
    }

    /**
     * Writes a key that consists of the number and a versionstamp, so a write that is applied twice leaves two keys. It
     * uses no session, which would hide both duplicates and unknown outcomes.
     */
    private CompletableFuture<Outcome> append(long number) {
        byte[] key = ByteBuffer.allocate(Long.BYTES + Mutation.STAMP_BYTES)
                .putLong(number)
                .array();
        Mutation put =
                new Mutation.PutStampedKey(KvStore.DEFAULT_COLUMN_FAMILY, Bytes.wrap(key), ServerNode.value(number));
        return Outcome.of(client.commit(Transaction.blind(put)));
    }

    private void measureStretch(AuditedLoad load, int generation) throws InterruptedException {
        if (generation < options.engines.size()) {
            serve(load, options.warmUp);
        }
        long from = System.nanoTime();
        long to = serve(load, options.stretch);
        stretches.add(StretchSample.of(options.engine(generation), drain(load), from, to));
    }

    private void measureChange(AuditedLoad load, int generation) throws IOException, InterruptedException {
        long failuresBefore = load.outcomes().failures();
        Change change = changer.change(generation);
        long to = serve(load, LEAD_OUT);
        long failures = load.outcomes().failures() - failuresBefore;
        ChangeSample sample = change.sample(drain(load), originNanos, to, failures);
        changes.add(sample);
        ChangeSample.Kill kill = sample.kill();
        progress.accept(String.format(
                Locale.ROOT,
                "change %d of %d, to %s: writes paused %.0f ms%s",
                generation,
                options.changes,
                sample.engine(),
                sample.pauseMillis(),
                kill == null ? "" : "; killed node " + kill.node()));
    }

    /**
     * Lets the load run for {@code time}, and then until a new write is acknowledged. Returns the
     * {@link System#nanoTime} of that moment, at which the cluster is known to serve.
     */
    private static long serve(AuditedLoad load, Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos());
        load.awaitWriteBegunFrom(System.nanoTime());
        return System.nanoTime();
    }

    private Timeline drain(AuditedLoad load) {
        Timeline past = load.timeline().drain();
        past.addTo(served, originNanos);
        return past;
    }
}
