package io.quorate.kv;

import io.quorate.api.Bytes;

/**
 * A request for the changes of a column family, starting at a version.
 *
 * @param columnFamily the column family
 * @param prefix only changes of keys with this prefix are returned
 * @param fromVersion the first version to read, from 1 up
 */
public record ChangeQuery(String columnFamily, Bytes prefix, long fromVersion) {

    /**
     * Checks the version.
     *
     * @throws KvException with {@link KvError.Invalid} if it is below 1
     */
    public ChangeQuery {
        if (fromVersion < 1) {
            throw new KvException(new KvError.Invalid("changes begin at version 1, not " + fromVersion));
        }
    }

    /** A copy of this query that starts at {@code version}. */
    public ChangeQuery from(long version) {
        return new ChangeQuery(columnFamily, prefix, version);
    }
}
