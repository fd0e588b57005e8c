/**
 * What a node knows about its peers, the {@code NodeInfo} message from which it learns that, and its connections to
 * their client ports.
 *
 * <p>{@link PeerExchange} asks the peers, and {@link PeerDirectory} keeps their answers. {@link ReplicaLag} derives
 * from those of the leader how far a replica is behind.
 */
@NullMarked
package io.quorate.server.peer;

import org.jspecify.annotations.NullMarked;
