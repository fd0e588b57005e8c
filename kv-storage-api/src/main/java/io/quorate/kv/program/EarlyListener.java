package io.quorate.kv.program;

/**
 * A listener that gets the events of a command before any query or watch can see that command or a later one. The
 * command is decided, but not stored yet. Internal.
 *
 * @hidden
 */
public interface EarlyListener extends ProgramListener {}
