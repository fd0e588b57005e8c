/**
 * Requests between the replicas of a group, over the transport of its engine. Internal.
 *
 * <p>{@link PeerCalls} asks a peer, and brings its answer. A {@link Download} fetches a file by such calls, or fails
 * with {@link NotReceived}. A {@link GatedTransport} admits only the peers of one history, and a {@link Founder} keeps
 * a replica from bootstrapping too early.
 */
@NullMarked
package io.quorate.runtime.peer;

import org.jspecify.annotations.NullMarked;
