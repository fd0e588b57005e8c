/**
 * Takes a client to its namespace: to this node's replica if that can serve, and else through a tunnel to another
 * node's. Begin at {@link Router}, which decides.
 *
 * <ul>
 *   <li>This node's replicas: {@link ServedReplicas}, {@link ServedReplica}, {@code OpenCalls}.
 *   <li>Those of other nodes: {@code NamespaceRelay} opens tunnels to the {@code RelayTargets}. {@code RelayedCalls}
 *       sends native calls through them, each to an {@code AcceptedCall}.
 *   <li>Ports: {@code RoutedAdmission} at the node's, and {@link OwnPorts} and {@code OwnPortAdmission} at a
 *       namespace's own; {@link NamespaceAddresses} advertises those whose {@link PortState} is open.
 * </ul>
 */
@NullMarked
package io.quorate.server.route;

import org.jspecify.annotations.NullMarked;
