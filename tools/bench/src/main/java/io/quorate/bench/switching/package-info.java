/** {@code quorate bench switch}: changes the engine of a cluster under load, and measures the pauses. */
@NullMarked
package io.quorate.bench.switching;

import org.jspecify.annotations.NullMarked;
