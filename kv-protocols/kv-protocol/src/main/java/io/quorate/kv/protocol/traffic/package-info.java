/** Internal: synthetic clients of the client protocols, for training runs and benchmarks. */
@NullMarked
package io.quorate.kv.protocol.traffic;

import org.jspecify.annotations.NullMarked;
