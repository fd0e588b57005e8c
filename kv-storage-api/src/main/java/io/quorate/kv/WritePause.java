package io.quorate.kv;

/**
 * The condition of a store that cannot write its files for lack of disk space or file descriptors. It still answers
 * queries.
 *
 * @param reason the error that paused the writes
 * @param needsReopening whether the shortage is over, but the store writes again only after it has been closed and
 *     opened
 */
public record WritePause(String reason, boolean needsReopening) {}
