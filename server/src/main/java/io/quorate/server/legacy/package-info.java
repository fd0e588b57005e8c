/**
 * What nodes of 0.4.0 and 0.5.0 need to be replaced or rebuilt beside newer ones. They send and
 * fetch a state only at the client port. A release that no longer runs beside them can delete this
 * package.
 *
 * <p>{@link StateRequests} answers them. {@link OldPeers} asks them, with a {@code StateReceiver}.
 */
@NullMarked
package io.quorate.server.legacy;

import org.jspecify.annotations.NullMarked;
