/**
 * The common parts of all transports between processes: settings, the handshake, TLS files, queues,
 * links to peers with their counters, and deliveries to listeners.
 *
 * <p>A transport supplies a {@link io.quorate.transport.net.Network}, which listens and sends, and
 * {@link io.quorate.transport.net.NetTransport} does the rest. For blocking sockets, a {@link
 * io.quorate.transport.net.SocketProtocol} is enough.
 */
@NullMarked
package io.quorate.transport.net;

import org.jspecify.annotations.NullMarked;
