package io.quorate.api;

/**
 * A description of a record in an engine's log, for operators and tools.
 *
 * @param kind the engine's name for the type of the record
 * @param firstPosition the lowest position that the record concerns; 0 if it concerns none
 * @param lastPosition the highest such position
 * @param epoch the epoch of the record; 0 if it has none
 */
public record RecordSummary(String kind, long firstPosition, long lastPosition, long epoch) {}
