package io.quorate.kv.etcd.store;

/**
 * A hash of all keys at one revision, which is the same at every node.
 *
 * @param compactedRevision the oldest revision that can be read; 0 before the first compaction
 */
public record StoreHash(int hash, long revision, long compactedRevision) {}
