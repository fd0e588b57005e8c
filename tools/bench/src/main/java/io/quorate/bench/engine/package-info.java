/**
 * {@code quorate bench}: clusters of bare engines, without the key-value server. Begin at {@code
 * EngineBenchmark}.
 *
 * <ul>
 *   <li>Replicas: {@code LocalReplica} runs in this JVM, and {@code RemoteReplica} in a child.
 *   <li>State machines: {@code EchoMachine} costs nothing, and {@code SlowMachine} a fixed time.
 *   <li>Beyond the capacity: {@code OverloadBenchmark}, with its options, report and plot.
 * </ul>
 */
@NullMarked
package io.quorate.bench.engine;

import org.jspecify.annotations.NullMarked;
