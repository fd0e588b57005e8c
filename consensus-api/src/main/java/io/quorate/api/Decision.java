package io.quorate.api;

/**
 * A decided command, with its position in the group's order.
 *
 * @param position at least 1; a state machine receives increasing positions, with gaps where the engine has decided
 *     internal entries
 * @param epoch the epoch it was decided in
 * @param command the bytes that were proposed
 */
public record Decision(long position, long epoch, Bytes command) {}
