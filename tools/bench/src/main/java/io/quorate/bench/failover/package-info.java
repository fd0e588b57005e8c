/** {@code quorate bench failover}: kills leaders under load, and measures how long no write is served. */
@NullMarked
package io.quorate.bench.failover;

import org.jspecify.annotations.NullMarked;
