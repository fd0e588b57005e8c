package io.quorate.server.placement;

import io.quorate.admin.v1.NamespaceOrBuilder;

/** The heap that is reserved for replicas of further namespaces, beside the pages that their histories share. */
public final class ReplicaHeap {

    /** An idle replica with a short history. */
    private static final long BYTES_MIN = 2 << 20;

    private static final long BASE_BYTES = 512 << 10;

    /** Its weight, and its place in the store. */
    private static final long VERSION_BYTES = 64;

    /** A write counts at least 128 bytes in a history, and takes about 12 in the indexes of its keys. */
    private static final int HISTORY_PER_INDEX = 10;

    private ReplicaHeap() {}

    /** What a replica takes once its history is full. */
    public static long of(NamespaceOrBuilder namespace) {
        return Math.max(
                BYTES_MIN,
                BASE_BYTES
                        + VERSION_BYTES * namespace.getHistoryVersions()
                        + namespace.getHistoryBytes() / HISTORY_PER_INDEX);
    }

    /** What all replicas of a node may take. */
    public static long limitOf(long heapBytes) {
        return heapBytes / 2;
    }
}
