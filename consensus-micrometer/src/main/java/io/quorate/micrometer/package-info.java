/**
 * The metrics of a replica for Micrometer; applications use {@link
 * io.quorate.micrometer.ReplicaMetrics}.
 */
@NullMarked
package io.quorate.micrometer;

import org.jspecify.annotations.NullMarked;
