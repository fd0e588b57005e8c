/**
 * The metrics of replicas and nodes for Micrometer. Begin at {@link ReplicaMetrics}, or at {@link ReplicaNodeMetrics}
 * for a node with many groups, and bind it to your registry.
 *
 * <ul>
 *   <li>The meters of any replica, also the server's: {@link ReplicaMeters}, with values from a {@link MeterSource};
 *       {@code LinkMeters}, {@code BackupMeters}, {@code ConcernMeters}. {@code CounterDescriptions} describes an
 *       engine's counters.
 *   <li>The feed of a replica, or those of a node: {@code FeedMeters}.
 *   <li>The meters of a node: {@code NodeMeters}, with values from the {@code NodeSampler}.
 *   <li>The calls of both: {@code CallMeters} and {@code PortMeters}, with {@code OutcomeTimers} and
 *       {@code ExecutionTimes}. Those of a remote client: {@link RemoteClientMetrics}.
 *   <li>Registering them: {@code MeterFactory}, {@code KeyedMeters}.
 * </ul>
 */
@NullMarked
package io.quorate.micrometer;

import org.jspecify.annotations.NullMarked;
