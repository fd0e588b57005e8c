/**
 * Meters the requests of clients, for all protocols. A front end begins at {@link
 * io.quorate.kv.protocol.meter.RequestMeter}. Internal.
 */
@NullMarked
package io.quorate.kv.protocol.meter;

import org.jspecify.annotations.NullMarked;
