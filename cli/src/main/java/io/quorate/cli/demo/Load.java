package io.quorate.cli.demo;

import io.quorate.kv.client.KvClient;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** One run of a {@link Workload}: it executes the operations and records their outcomes. */
public interface Load {

    /**
     * Runs all operations, and returns when each has completed or failed.
     *
     * @param mayFinish a latch to wait for before the last quarter of the operations
     */
    void run(KvClient client, CountDownLatch mayFinish) throws InterruptedException;

    /** The progress of the operations; any thread may read it. */
    Tally tally();

    /**
     * Checks the outcome of the operations, after {@link #run}.
     *
     * @param replicas a client for each replica; all replicas have applied the same position
     */
    Findings check(List<KvClient> replicas);
}
