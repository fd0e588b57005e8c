/**
 * The clusters that benchmarks start, observe and kill, and the child JVMs that run their nodes.
 *
 * <p>Begin at {@link Cluster} and {@link ClusterNode}.
 *
 * <ul>
 *   <li>Processes: {@link ChildJvm}, and for key-value servers {@link ServerCluster}, {@link ServerNode} and
 *       {@link ServerMain}. {@link LeaderPlacement} chooses which node leads.
 *   <li>Costs: {@link CounterSum} adds up those in each {@link ReportedStatus}. {@link HandOvers} and
 *       {@link Allocations} read those that the kernel and the JVM count.
 *   <li>Writes during faults: {@link AuditedLoad}, {@link WriteLog}, {@link Timeline}. {@link Audit} compares their
 *       outcomes with what the nodes store.
 * </ul>
 */
@NullMarked
package io.quorate.bench.cluster;

import org.jspecify.annotations.NullMarked;
