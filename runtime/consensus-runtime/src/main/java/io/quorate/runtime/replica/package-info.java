/**
 * Connects a {@link io.quorate.api.Replica} to this module. {@code SingleGroupHost} assembles it
 * for its {@link io.quorate.runtime.start.ReplicaStart}, and {@code ReplicaFolder} is what a rejoin
 * writes to.
 */
@NullMarked
package io.quorate.runtime.replica;

import org.jspecify.annotations.NullMarked;
