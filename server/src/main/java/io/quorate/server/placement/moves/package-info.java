/**
 * Brings the replicas of many groups to the nodes that a plan names. Each node runs a
 * {@link io.quorate.server.placement.moves.ReplicaMover}; {@code Moves.tla} specifies its steps. Internal.
 *
 * <p>{@link Placement} chooses the nodes of a group, and {@code MoveStep} is one step of a move.
 */
@NullMarked
package io.quorate.server.placement.moves;

import org.jspecify.annotations.NullMarked;
