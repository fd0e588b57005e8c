package io.quorate.kv.state;

import io.quorate.kv.program.Keyspace;

/**
 * How far a state has got with expiry. Times are milliseconds since 1970, or {@link
 * Keyspace#NEVER}.
 *
 * @param timeMillis the group's time
 * @param next no stored key expires earlier
 * @param nextPlain no stored key of a column family of clients expires earlier
 */
public record Deadlines(long timeMillis, long next, long nextPlain) {}
