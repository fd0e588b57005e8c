package io.quorate.kv.state;

import io.quorate.kv.program.Keyspace;

/**
 * The group's time and the next deadlines of a state. Times are milliseconds since 1970, or {@link Keyspace#NEVER}.
 *
 * @param timeMillis the group's time
 * @param next a lower bound for the deadlines of all stored keys
 * @param nextPlain a lower bound for the deadlines of the keys in client column families, ignoring the tables of
 *     programs
 */
public record Deadlines(long timeMillis, long next, long nextPlain) {}
