/**
 * The cost of single parts, measured by JMH.
 *
 * <p>Begin at the benchmark of the part that you want to measure:
 *
 * <ul>
 *   <li>Engines: {@link CoreBench}, {@link CodecBench}, which reach an engine through the subpackage {@code parts}.
 *   <li>The log and the network: {@link LogBench}, {@link TransportBench}.
 *   <li>Keys and values: {@link ApplyBench}, {@link StateBench}, {@link KvCodecBench}.
 * </ul>
 */
@NullMarked
package io.quorate.microbench;

import org.jspecify.annotations.NullMarked;
