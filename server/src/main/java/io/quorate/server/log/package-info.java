/**
 * The diagnostic logging of a process.
 *
 * <p>{@link Logging} sets it up, and {@code LineLimit} limits the rate of repeated lines. The command begins with a
 * {@link CommandLog}.
 */
@NullMarked
package io.quorate.server.log;

import org.jspecify.annotations.NullMarked;
