/**
 * The {@linkplain io.quorate.api.Position positions} of a replica. Internal.
 *
 * <p>Begin at {@link io.quorate.runtime.position.ReplicaPositions}. Its {@code TrackedStateMachine} knows how far the
 * state is, and runs queries between two batches. {@code PositionWaits} holds the reads that wait for a position.
 * {@link io.quorate.runtime.position.HistoryNames} tells the group's positions from those of others.
 */
@NullMarked
package io.quorate.runtime.position;

import org.jspecify.annotations.NullMarked;
