/**
 * Requests between the replicas of a group, over the transport of its engine. Internal.
 *
 * <p>{@link PeerCalls} asks a peer, and brings its answer.
 */
@NullMarked
package io.quorate.runtime.peer;

import org.jspecify.annotations.NullMarked;
