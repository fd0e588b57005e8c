/** Changes the engine of a cluster under load, and measures how long nothing is served. */
@NullMarked
package io.quorate.bench.switching;

import org.jspecify.annotations.NullMarked;
