package io.quorate.bench.command;

import io.quorate.bench.engine.Cluster;
import io.quorate.bench.engine.Workload;
import io.quorate.bench.node.Target;
import io.quorate.cli.command.CommandRunner;
import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/** A cluster of key-value servers that a benchmark measures through its clients. */
final class ServedCluster implements Cluster {

    private final Servers servers;
    private final KeyTarget target;
    private final SyncCount syncs = new SyncCount();

    /** Its nodes. */
    interface Servers extends AutoCloseable {

        /** The status of each that answers. */
        List<StatusReply> statuses();

        /** The time that processors have spent on them and on this process; 0 if not known. */
        long cpuNanos();

        /** Where they run, for people. */
        String whereabouts();

        /**
         * Ends the servers that were started, and removes the data of the benchmark from running
         * ones.
         */
        @Override
        void close();
    }

    ServedCluster(Servers servers, KeyTarget target) {
        this.servers = servers;
        this.target = target;
    }

    @Override
    public void prepare(Workload workload) {
        try {
            target.prepare(workload);
        } catch (CompletionException e) {
            throw new IllegalStateException(CommandRunner.message(e), e);
        }
    }

    /** Clients find the leader without help. */
    @Override
    public Target await() {
        return target;
    }

    @Override
    public long logSyncs() {
        return syncs.after(servers.statuses());
    }

    @Override
    public long cpuNanos() {
        return servers.cpuNanos();
    }

    @Override
    public String explain() {
        return servers.statuses().stream()
                .map(status -> "node " + status.getNode() + " " + status.getExplanation())
                .collect(Collectors.joining("; "));
    }

    @Override
    public String whereabouts() {
        return servers.whereabouts();
    }

    @Override
    public void close() {
        target.close();
        servers.close();
    }
}
