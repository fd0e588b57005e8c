/**
 * One node: the container that creates its parts from its config, and its start and stop.
 *
 * <p>Begin at {@link Node}, which an application that embeds a server starts.
 *
 * <ul>
 *   <li>Starting: {@code NodeHost} and {@code LostFolder} are the node's side of
 *       {@link io.quorate.runtime.start.ReplicaStart}. Then {@code NodeFactory}, {@code DefaultReplica},
 *       {@link NodeParts}, {@code NetworkService}, and the warnings of {@code LoopbackHostCheck} and
 *       {@code NodeRoleCheck}.
 *   <li>Stopping: {@link NodeStop}. {@link RecoveryAdvice} tells the operator what to do after damage.
 *   <li>A stopped node: {@link NodeTrial} tries its start, and {@code NodeRebuild} fetches a new state for it.
 *       {@link SalvagedState} builds a state after a lost quorum.
 * </ul>
 */
@NullMarked
package io.quorate.server.node;

import org.jspecify.annotations.NullMarked;
