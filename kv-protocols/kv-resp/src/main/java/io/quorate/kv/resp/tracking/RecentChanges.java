package io.quorate.kv.resp.tracking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Entry;

/**
 * The moments of the latest changes, for the reads whose replies arrive after them. Keys share slots by their hash, so
 * a read can seem outdated by the change of another key, but never seems current wrongly.
 */
final class RecentChanges {

    private final long[] moments = new long[1 << 15];
    private long ofAllKeys;

    void add(Bytes key, long moment) {
        int slot = slot(key);
        moments[slot] = Math.max(moments[slot], moment);
    }

    void addToAll(long moment) {
        ofAllKeys = Math.max(ofAllKeys, moment);
    }

    boolean outdate(Bytes key, long readMoment) {
        return Math.max(ofAllKeys, moments[slot(key)]) > readMoment;
    }

    private int slot(Bytes key) {
        return (int) (Entry.hashOf(key) % moments.length);
    }
}
