package io.quorate.bench.cluster;

import java.util.function.LongConsumer;

/** A node whose stored state can be read for an {@link Audit}. */
public interface AuditedNode extends ClusterNode {

    /** The hash of a node's state at an applied position. */
    record Digest(long position, String hash) {}

    Digest digest();

    /**
     * Passes the number of each write that this node stores to {@code consumer}. A write that is stored twice is passed
     * twice.
     */
    void readWrites(LongConsumer consumer);
}
