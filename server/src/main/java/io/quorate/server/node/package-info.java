/**
 * One node: the container that creates its parts from its config, and its start and stop.
 *
 * <p>Begin at {@link Node}, which an application that embeds a server starts.
 *
 * <ul>
 *   <li>Starting: {@code NodeFactory}, {@code DefaultReplica}, {@link NodeParts}, {@code
 *       NetworkService}, and the warnings of {@code LoopbackHostCheck} and {@code NodeRoleCheck}.
 *   <li>Stopping: {@link NodeStop}. {@link RecoveryAdvice} tells the operator what to do after
 *       damage.
 *   <li>A stopped node: {@link NodeTrial} tries its start, {@link NodeRebuild} replaces its state,
 *       and {@link NodeRejoin} its lost storage. {@link SalvagedState} builds a state after a lost
 *       quorum.
 * </ul>
 */
@NullMarked
package io.quorate.server.node;

import org.jspecify.annotations.NullMarked;
