package io.quorate.kv.state;

import io.quorate.api.Bytes;

/**
 * Notes whether a key with a prefix was written, so that a listener need not read all changes to find that none was.
 * Only the applying thread uses it.
 */
final class WatchedPrefix {

    private final String columnFamily;
    private final Bytes prefix;
    private boolean mayHaveChanged;

    WatchedPrefix(String columnFamily, Bytes prefix) {
        this.columnFamily = columnFamily;
        this.prefix = prefix;
    }

    void onVersion(VersionRecord record) {
        for (VersionRecord.WrittenKey written : record.keys()) {
            if (written.key().startsWith(prefix) && written.columnFamily().equals(columnFamily)) {
                mayHaveChanged = true;
            }
        }
    }

    void onStateReplaced() {
        mayHaveChanged = true;
    }

    /** Whether such a key may have changed since the last call. */
    boolean takeChange() {
        boolean before = mayHaveChanged;
        mayHaveChanged = false;
        return before;
    }
}
