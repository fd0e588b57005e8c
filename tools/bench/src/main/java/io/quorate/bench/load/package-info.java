/**
 * The load generator of all benchmarks, and the measurement of a running load.
 *
 * <p>Begin at {@link Load}, which runs on a {@link Target}.
 *
 * <ul>
 *   <li>Operations: {@link Outcome}, {@link Outcomes}, and {@link Noise} and {@link BytesCodec} for their contents.
 *   <li>Observing a load: {@link WarmUp}, {@link Measurement}, {@code Progress}.
 *   <li>What it costs: each {@link Cost} is a counter, and {@link Work} one reading of them.
 *   <li>Waiting: {@link Poll}, {@link Threads}.
 * </ul>
 */
@NullMarked
package io.quorate.bench.load;

import org.jspecify.annotations.NullMarked;
