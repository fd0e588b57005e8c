/**
 * {@code quorate bench}. All benchmarks share one harness: the packages {@code cluster}, {@code load}, {@code stats},
 * {@code report} and {@code command}. {@code setup} reads the user's network and settings, {@code link} emulates that
 * network, and {@code answer} says what is better. The other packages hold the benchmarks. An application's test calls
 * {@link Bench}.
 *
 * <p>Each has its command in its own package, such as {@code failover.FailoverCommand}: {@code engine}, {@code server},
 * {@code failover}, {@code switching}, {@code snapshot}, {@code counter}, {@code groups} and {@code transport}.
 * {@code throughput} measures steady loads for the first two, and {@code frame} carries requests to child JVMs.
 */
@NullMarked
package io.quorate.bench;

import org.jspecify.annotations.NullMarked;
