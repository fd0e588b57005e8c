package io.quorate.support.observe;

import java.util.function.IntSupplier;

/**
 * What an open client port holds at present. Any thread may read it.
 *
 * @param sessions those of remote callers, which all members of a group share
 */
public record PortLevels(IntSupplier connections, IntSupplier sessions, IntSupplier feeds) {}
