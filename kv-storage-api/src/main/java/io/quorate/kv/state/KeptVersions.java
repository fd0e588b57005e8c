package io.quorate.kv.state;

/**
 * A queue of the readable versions that wrote keys or ranges, oldest first. Each has a weight: the bytes that it counts
 * towards {@link KeptWindow#bytesMax}.
 */
final class KeptVersions {

    /** A ring buffer of (version, weight) pairs. Its length is a power of two. */
    private long[] ring = new long[16];

    private int head;
    private int size;
    private long weight;

    int size() {
        return size;
    }

    /** The bytes that all queued versions count towards {@link KeptWindow#bytesMax}. */
    long weight() {
        return weight;
    }

    void add(long version, long versionWeight) {
        StateInvariant.check(size == 0 || version > last(), "version %d is kept out of order", version);
        StateInvariant.check(versionWeight >= 0, "version %d weighs %d bytes", version, versionWeight);
        if (2 * size == ring.length) {
            long[] larger = new long[2 * ring.length];
            System.arraycopy(ring, head, larger, 0, ring.length - head);
            System.arraycopy(ring, 0, larger, ring.length - head, head);
            ring = larger;
            head = 0;
        }
        int at = (head + 2 * size++) & (ring.length - 1);
        ring[at] = version;
        ring[at + 1] = versionWeight;
        weight += versionWeight;
    }

    long first() {
        StateInvariant.check(size > 0, "no version is kept");
        return ring[head];
    }

    private long last() {
        return ring[(head + 2 * (size - 1)) & (ring.length - 1)];
    }

    long removeFirst() {
        long version = first();
        weight -= ring[head + 1];
        head = (head + 2) & (ring.length - 1);
        size--;
        return version;
    }
}
