package io.quorate.bench.failover;

import io.quorate.api.NodeId;
import io.quorate.bench.failover.FailoverReport.Findings;
import io.quorate.bench.failover.ServerCluster.ServerStatus;
import java.io.IOException;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A cluster and the writes made to it; its leader can be killed any number of times. */
final class MeasuredCluster implements AutoCloseable {

    private static final long LEAD_IN_MILLIS = 500;
    private static final long LEAD_OUT_MILLIS = 300;
    private static final int ATTEMPTS_MAX = 5;

    private final Combination combination;
    private final ServerCluster servers;
    private final ClusterWaits waits;
    private final int outstanding;
    private final Consumer<String> progress;
    private final WriteLog log = new WriteLog();

    MeasuredCluster(
            Combination combination,
            ServerCluster servers,
            int outstanding,
            Consumer<String> progress) {
        this.combination = combination;
        this.servers = servers;
        this.waits = new ClusterWaits(combination.toString(), servers);
        this.outstanding = outstanding;
        this.progress = progress;
    }

    Combination combination() {
        return combination;
    }

    ServerCluster servers() {
        return servers;
    }

    WriteLog log() {
        return log;
    }

    void start() throws IOException, InterruptedException {
        waits.start();
    }

    /** Kills the leader under load, and lets it come back. */
    FailoverSample measure(int round) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Optional<FailoverSample> sample = attempt(round);
            if (sample.isPresent()) {
                return sample.get();
            }
            if (attempt == ATTEMPTS_MAX) {
                throw new IllegalStateException(
                        combination + ": leaders change by themselves; there is none to kill");
            }
            progress.accept(combination + ": the leader changed before it was killed; once more");
        }
    }

    /** Empty if the node that was killed did not lead any more. */
    private Optional<FailoverSample> attempt(int round) throws IOException, InterruptedException {
        int acknowledged = log.acknowledged();
        int unknown = log.unknown();
        int refused = log.refused();
        try (WriteLoad load = new WriteLoad(servers::write, log, outstanding)) {
            Timeline timeline = load.timeline();
            waits.await("writes to be served", () -> isServed(load));
            TimeUnit.MILLISECONDS.sleep(LEAD_IN_MILLIS);
            NodeId leader = waits.awaitLeader();
            long epoch = servers.status(leader).map(ServerStatus::epoch).orElse(Long.MAX_VALUE);
            long killed = System.nanoTime();
            servers.kill(leader);
            long gone = System.nanoTime();
            NodeId successor = waits.awaitLeader();
            long elected = System.nanoTime();
            long first = awaitFirst(load, gone);
            TimeUnit.MILLISECONDS.sleep(LEAD_OUT_MILLIS);
            long caughtUp = waits.restart(leader);
            load.end();
            boolean wasLeader =
                    servers.status(successor).map(ServerStatus::epoch).orElse(0L) > epoch;
            if (!wasLeader) {
                return Optional.empty();
            }
            long from = killed - TimeUnit.MILLISECONDS.toNanos(LEAD_IN_MILLIS);
            long to = first + TimeUnit.MILLISECONDS.toNanos(LEAD_OUT_MILLIS);
            Timeline.Gap outage = timeline.longestGap(from, to);
            return Optional.of(
                    new FailoverSample(
                            combination,
                            round,
                            leader.value(),
                            successor.value(),
                            millis(gone - killed),
                            millis(elected - killed),
                            millis(first - killed),
                            millis(outage.beginNanos() - killed),
                            millis(outage.nanos()),
                            millis(caughtUp),
                            log.acknowledged() - acknowledged,
                            log.unknown() - unknown,
                            log.refused() - refused,
                            (int) -LEAD_IN_MILLIS,
                            timeline.buckets(from, to)));
        }
    }

    private static boolean isServed(WriteLoad load) {
        load.check();
        return load.timeline().size() > 0;
    }

    private long awaitFirst(WriteLoad load, long gone) throws InterruptedException {
        waits.await(
                "a write to be served after the leader was killed",
                () -> {
                    load.check();
                    return load.timeline().firstBegunFrom(gone).isPresent();
                });
        OptionalLong first = load.timeline().firstBegunFrom(gone);
        return first.orElseThrow();
    }

    /** Reads the writes that every node holds. */
    Findings verify() throws InterruptedException {
        Set<String> digests = waits.awaitDigests();
        BitSet lost = new BitSet();
        BitSet uncalledFor = new BitSet();

        for (NodeId node : servers.nodes()) {
            BitSet held = new BitSet();
            servers.readAll(node, number -> held.set(Math.toIntExact(number)));
            lost.or(log.lost(held));
            uncalledFor.or(log.uncalledFor(held));
        }
        return new Findings(lost.cardinality(), uncalledFor.cardinality(), digests.size() == 1);
    }

    private static double millis(long nanos) {
        return nanos / 1e6;
    }

    @Override
    public void close() throws IOException {
        servers.close();
    }
}
