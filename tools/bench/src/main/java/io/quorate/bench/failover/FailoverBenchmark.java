package io.quorate.bench.failover;

import com.google.common.io.Closer;
import io.quorate.bench.cluster.Audit;
import io.quorate.bench.cluster.AuditedLoad;
import io.quorate.bench.cluster.AuditedNode;
import io.quorate.bench.cluster.Cluster;
import io.quorate.bench.cluster.ClusterNode;
import io.quorate.bench.cluster.ReportedStatus;
import io.quorate.bench.cluster.Timeline;
import io.quorate.bench.cluster.WriteLog;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Outcomes;
import io.quorate.bench.report.Machine;
import io.quorate.bench.stats.Interleaving;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Kills the leader of a cluster while writes are in flight, and measures the time until the next write is served. An
 * instance measures one cluster.
 *
 * <p>All clusters run all the time, but only one at a time is under load. Every round measures each cluster once: the
 * load starts, the leader is killed, a new leader serves, the killed node restarts and catches up, and the load stops.
 * In the end, the data of every node is audited.
 */
final class FailoverBenchmark {

    static final long LEAD_IN_MILLIS = 500;
    private static final long LEAD_OUT_MILLIS = 300;
    private static final int ATTEMPTS_MAX = 5;

    /** A cluster that has not been started, and the function that sends it a numbered write. */
    record Subject(
            Cluster<? extends AuditedNode> cluster,
            LongFunction<CompletableFuture<Outcome>> write,
            Optional<ElectionTimeout> electionTimeout) {}

    /** Creates a cluster, and registers its clean-up with the closer. */
    interface Factory {
        Subject create(FailoverReport.Case parts, Closer closer) throws IOException;
    }

    private final FailoverReport.Case parts;
    private final Subject subject;
    private final Cluster<? extends AuditedNode> cluster;
    private final WriteLog log = new WriteLog();

    private FailoverBenchmark(FailoverReport.Case parts, Subject subject) {
        this.parts = parts;
        this.subject = subject;
        this.cluster = subject.cluster();
    }

    /**
     * Runs the benchmark on all clusters. However it ends, it leaves no process behind.
     *
     * @throws IllegalStateException if a cluster does not serve, or a node does not catch up
     */
    static FailoverReport run(FailoverOptions options, Factory factory, Consumer<String> progress)
            throws IOException, InterruptedException {
        Machine machine = Machine.now(progress);
        try (Closer closer = Closer.create()) {
            List<FailoverBenchmark> all = new ArrayList<>();
            for (FailoverReport.Case parts : options.cases()) {
                all.add(new FailoverBenchmark(parts, factory.create(parts, closer)));
            }
            for (FailoverBenchmark each : all) {
                progress.accept("starting " + each.parts);
                each.cluster.start();
            }
            List<FailoverSample> samples = new ArrayList<>();
            for (int round = 1; round <= options.rounds; round++) {
                for (FailoverBenchmark each : Interleaving.of(all, round)) {
                    samples.add(each.measure(round, options, progress));
                }
            }
            List<FailoverReport.Summary> summaries = new ArrayList<>();
            for (FailoverBenchmark each : all) {
                progress.accept("reading all data of the nodes of " + each.parts);
                Audit audit = Audit.of(each.cluster, each.log);
                summaries.add(FailoverReport.Summary.of(each.parts, each.subject.electionTimeout(), samples, audit));
            }
            return new FailoverReport(machine, options, samples, summaries);
        }
    }

    private FailoverSample measure(int round, FailoverOptions options, Consumer<String> progress)
            throws IOException, InterruptedException {
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            Optional<FailoverSample> sample = killLeader(round, options);
            if (sample.isPresent()) {
                progress.accept("round "
                        + round
                        + " of "
                        + options.rounds
                        + ": "
                        + sample.get().describe());
                return sample.get();
            }
            progress.accept(parts + ": the leader changed before it was killed");
        }
        throw new IllegalStateException(parts + ": the leader keeps changing without a kill");
    }

    /** Kills and restarts the leader under load. Empty if the killed node was no longer the leader. */
    private Optional<FailoverSample> killLeader(int round, FailoverOptions options)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        try (AuditedLoad load = new AuditedLoad(cluster, log, subject.write(), options.outstanding)) {
            load.awaitWriteBegunFrom(begin);
            TimeUnit.MILLISECONDS.sleep(Math.max(LEAD_IN_MILLIS, options.warmUp.toMillis()));
            ClusterNode leader = cluster.awaitLeader();
            long epoch = cluster.status(leader).map(ReportedStatus::epoch).orElse(Long.MAX_VALUE);
            long killed = System.nanoTime();
            leader.kill();
            long exited = System.nanoTime();
            ClusterNode successor = cluster.awaitLeader();
            long elected = System.nanoTime();
            long served = load.awaitWriteBegunFrom(exited);
            TimeUnit.MILLISECONDS.sleep(LEAD_OUT_MILLIS);
            long catchUpNanos = cluster.restart(leader);
            load.stop();
            if (cluster.status(successor).map(ReportedStatus::epoch).orElse(0L) <= epoch) {
                return Optional.empty();
            }
            long from = killed - TimeUnit.MILLISECONDS.toNanos(LEAD_IN_MILLIS);
            long to = served + TimeUnit.MILLISECONDS.toNanos(LEAD_OUT_MILLIS);
            Timeline.Gap outage = load.timeline().longestGap(from, to);
            Outcomes outcomes = load.outcomes();
            return Optional.of(new FailoverSample(
                    parts,
                    round,
                    leader.id().value(),
                    successor.id().value(),
                    (exited - killed) / 1e6,
                    (elected - killed) / 1e6,
                    (served - killed) / 1e6,
                    (outage.beginNanos() - killed) / 1e6,
                    outage.nanos() / 1e6,
                    catchUpNanos / 1e6,
                    outcomes.done(),
                    outcomes.unknown(),
                    outcomes.failures() - outcomes.unknown(),
                    -LEAD_IN_MILLIS,
                    load.timeline().buckets(from, to)));
        }
    }
}
