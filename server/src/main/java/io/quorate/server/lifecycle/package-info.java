/**
 * How the parts of a node start and stop, and which parts exist in each deployment mode.
 *
 * <p>Begin at {@link Container} and {@link Services}.
 */
@NullMarked
package io.quorate.server.lifecycle;

import org.jspecify.annotations.NullMarked;
