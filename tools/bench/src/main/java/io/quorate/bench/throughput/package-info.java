/**
 * Measures and compares clusters under steady workloads, for {@code bench} and {@code bench server}. Begin at
 * {@link ClusterBenchmark}.
 *
 * <ul>
 *   <li>What is measured: {@link ClusterOptions} name each {@link Combination}, {@link Workload} and
 *       {@link LeaderFailure}. A {@link Subject} is a started cluster.
 *   <li>What is seen: {@link Sample}, {@link Agreement}.
 *   <li>What follows: {@link ClusterReport}, with {@code SampleAnalysis}, {@code ClusterAnswer} and {@code Caveats};
 *       {@link ClusterReportText} prints it.
 * </ul>
 */
@NullMarked
package io.quorate.bench.throughput;

import org.jspecify.annotations.NullMarked;
