/**
 * The metrics of replicas and nodes for Micrometer; applications use {@link
 * io.quorate.micrometer.ReplicaMetrics} and {@link io.quorate.micrometer.ReplicaNodeMetrics}.
 */
@NullMarked
package io.quorate.micrometer;

import org.jspecify.annotations.NullMarked;
