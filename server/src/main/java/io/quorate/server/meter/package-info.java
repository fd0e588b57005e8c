/**
 * The meters of the clients' requests, slow requests, and the number of keys of each protocol. Begin at
 * {@link io.quorate.server.meter.Meters}.
 *
 * <p>{@link MeteredCalls} meters native calls, and {@code ApplyTimer} finds the commands that hold up others.
 */
@NullMarked
package io.quorate.server.meter;

import org.jspecify.annotations.NullMarked;
