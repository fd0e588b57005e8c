package io.quorate.kv.etcd.store;

/**
 * The figures of a store, for the status and the metrics.
 *
 * @param compactedRevision the oldest revision that can be read; 0 before the first compaction
 * @param bytes the size of the keys and values, with the history that is still stored
 * @param watchStreams the open streams at this node
 * @param watches the watches at this node
 * @param slowWatches the watches that are catching up on older events from the store
 * @param isImporting whether an import has begun and not finished, so that requests are refused
 * @param leaders the epochs in which this node has known a leader since its start
 */
public record StoreCounts(
        long revision,
        long compactedRevision,
        long keys,
        long leases,
        long bytes,
        int watchStreams,
        int watches,
        int slowWatches,
        boolean isImporting,
        long leaders) {}
