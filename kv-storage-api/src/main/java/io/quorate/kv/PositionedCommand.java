package io.quorate.kv;

/**
 * A command with its position in the log.
 *
 * @param position from 1 up
 * @param command the command
 */
public record PositionedCommand(long position, KvCommand command) {}
