/**
 * Brings the replicas of many groups to the nodes that a plan names. Each node runs a {@link
 * io.quorate.runtime.placement.ReplicaMover}; {@code Moves.tla} specifies its steps. Internal.
 */
@NullMarked
package io.quorate.runtime.placement;

import org.jspecify.annotations.NullMarked;
