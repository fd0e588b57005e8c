package io.quorate.kv;

/**
 * Statistics of a node's state.
 *
 * @param version the newest version it has applied
 * @param oldestVersion the oldest version that may be read
 * @param historyVersions how many versions have their writes recorded in the history
 * @param historyBytes the size of the history after the oldest version, as it counts towards the history's size limit
 * @param conflictSegments how many writes of keys and ranges are kept for conflict checks
 * @param sessions how many sessions are open
 * @param timeMillis the time of the last command, as Unix time in milliseconds
 * @param size the approximate size of the current keys and values, without old versions
 * @param committed how many transactions were committed since the node opened its store
 * @param aborted how many were refused, because of a conflict or any other reason
 */
public record KvStatistics(
        long version,
        long oldestVersion,
        int historyVersions,
        long historyBytes,
        int conflictSegments,
        int sessions,
        long timeMillis,
        StoreSize size,
        long committed,
        long aborted) {

    /** A copy with another {@code size}. */
    public KvStatistics withSize(StoreSize now) {
        return new KvStatistics(
                version,
                oldestVersion,
                historyVersions,
                historyBytes,
                conflictSegments,
                sessions,
                timeMillis,
                now,
                committed,
                aborted);
    }
}
