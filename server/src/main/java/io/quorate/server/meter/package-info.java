/**
 * The meters of the clients' requests, slow requests, and the number of keys of each protocol.
 * Begin at {@link io.quorate.server.meter.Meters}.
 */
@NullMarked
package io.quorate.server.meter;

import org.jspecify.annotations.NullMarked;
