/**
 * {@code quorate bench transport}: echoes envelopes between two processes over each transport, and compares that with
 * bare Netty echoes of the same batches.
 *
 * <p>Begin at {@link TransportCommand} and {@code TransportBenchmark}.
 *
 * <ul>
 *   <li>The client's end is an {@code EchoLink}: a {@code TransportLink} or a {@code NettyLink}.
 *   <li>The other end: {@link EchoMain}, {@code NettyEcho}.
 * </ul>
 */
@NullMarked
package io.quorate.bench.transport;

import org.jspecify.annotations.NullMarked;
