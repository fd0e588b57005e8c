/**
 * Streams of messages between nodes, over the peer transport. {@link io.quorate.server.tunnel.Tunnels} opens and
 * accepts them. They take the channel for bulk data, so they delay no message of an engine.
 */
@NullMarked
package io.quorate.server.tunnel;

import org.jspecify.annotations.NullMarked;
