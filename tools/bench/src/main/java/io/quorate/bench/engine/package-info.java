/**
 * {@code quorate bench}: clusters of replicas, without the key-value server. Begin at {@code EngineBenchmark}.
 *
 * <ul>
 *   <li>Replicas: {@code LocalReplica} runs in this JVM, and {@code RemoteReplica} in a child. A {@code ReplicaCluster}
 *       starts them, each from its {@code ReplicaConfig}.
 *   <li>State machines: {@code EchoMachine} costs nothing, or a fixed time. {@code UserWorkload} loads the user's from
 *       a {@code WorkloadPath}.
 *   <li>Loads: {@code ReplicaTarget}, and {@code LightLoad} during a fail-over.
 *   <li>The config and the caveats of the answer: {@code EngineAdvice}.
 *   <li>Beyond the capacity: {@code OverloadBenchmark}, with its options, report and plot.
 * </ul>
 */
@NullMarked
package io.quorate.bench.engine;

import org.jspecify.annotations.NullMarked;
