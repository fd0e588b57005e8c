package io.quorate.bench.switching;

import io.quorate.api.NodeId;
import io.quorate.bench.failover.Combination;
import io.quorate.bench.failover.ServerCluster;
import io.quorate.bench.failover.ServerCluster.WriteOutcome;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Server processes whose engine can be changed. */
public interface SwitchCluster extends AutoCloseable {

    /** Makes clusters. */
    interface Factory {
        /** A cluster without any running process, which begins with this engine. */
        SwitchCluster make(Combination combination) throws IOException;
    }

    /** Its processes. */
    ServerCluster servers();

    /**
     * Writes a number so that {@link ServerCluster#readAll} passes it on as often as the write was
     * done. Called by many threads.
     */
    CompletableFuture<WriteOutcome> append(long number);

    /** Some of the reasons for which writes were not acknowledged. */
    List<String> failures();

    /**
     * Asks for an engine, and waits for the answer; does nothing if the cluster runs it. Called by
     * one thread at a time, while another uses the other methods.
     *
     * @return why the change was refused or has an unknown outcome; empty if it is done
     */
    Optional<String> changeEngine(String engine);

    /** Whether a node runs this engine in this generation, with no step of the change left. */
    boolean hasCompleted(NodeId node, String engine, int generation);

    /** Ends all processes and removes their files. */
    @Override
    void close() throws IOException;
}
