/**
 * {@code quorate bench server}: key-value servers, measured through their clients.
 *
 * <p>Begin at {@link ServerCommand}.
 *
 * <ul>
 *   <li>The load: {@code KeyValueTargets}, {@code Keys}, {@code KeysInUse}.
 *   <li>A cluster that already runs: {@code RunningCluster}, {@code RisingLoad}, {@code FallingBehind},
 *       {@code Bottleneck}, {@code Verdict}.
 *   <li>Engines compared on such a cluster: {@code NamespaceComparison}, {@code ScratchNamespaces}. Both kinds of run
 *       find its {@code ExternalNodes}.
 *   <li>The load of Kubernetes: {@code KubernetesBenchmark}, {@code KubernetesOptions}, {@code KubernetesReport}.
 * </ul>
 */
@NullMarked
package io.quorate.bench.server;

import org.jspecify.annotations.NullMarked;
