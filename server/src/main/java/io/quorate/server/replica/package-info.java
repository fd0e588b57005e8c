/**
 * The assembly of a replica of any namespace. Begin at {@link KvReplica}.
 *
 * <ul>
 *   <li>What it is given: {@link NodeResources}, its {@link ReplicaHome}, its {@link StoredState} and its
 *       {@code group.Consensus}.
 *   <li>Its layers: {@code ReplicaStatusParts}, {@code ReplicaClients}, and its {@link Shutdown}.
 *   <li>Who gives that: {@code node.DefaultReplica} for {@code default}, and {@code namespace.ReplicaOpener} for the
 *       {@link OpenNamespaces}.
 * </ul>
 */
@NullMarked
package io.quorate.server.replica;

import org.jspecify.annotations.NullMarked;
