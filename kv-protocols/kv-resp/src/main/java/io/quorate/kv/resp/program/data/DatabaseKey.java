package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;

/**
 * A key in one of the databases. It has an order so that a hash map stays fast when a client chooses keys with equal
 * hashes.
 */
public record DatabaseKey(int database, Bytes key) implements Comparable<DatabaseKey> {

    @Override
    public int compareTo(DatabaseKey other) {
        return database == other.database ? key.compareTo(other.key) : Integer.compare(database, other.database);
    }
}
