/**
 * The common parts of all transports between processes: settings, the handshake, TLS files, queues, links to peers with
 * their counters, and deliveries to listeners.
 *
 * <p>A transport supplies a {@link io.quorate.transport.net.Network}, which listens and sends, and
 * {@link io.quorate.transport.net.NetTransport} does the rest. For blocking sockets, a
 * {@link io.quorate.transport.net.SocketProtocol} is enough.
 *
 * <p>Begin at {@link NetTransport}.
 *
 * <ul>
 *   <li>Sending: a {@link Link} has an {@link Outbound} for each channel. {@link OutboundState} has its
 *       {@link SendQueue} and reconnects, after the delay of a {@link Backoff} that {@link NetSettings} sets.
 *       {@code Padding} finds links that lose large packets.
 *   <li>Finding a peer: {@link Link#dial}. {@code Dialer} chooses among the addresses of its name and its
 *       {@code CallerAddress}.
 *   <li>Receiving: {@link Inbound} admits a peer's connection as an {@link InboundSession}, and delivers its envelopes
 *       through an {@link InboundLane}.
 *   <li>The handshake: {@link Greeting}, which also checks that a certificate belongs to the peer. Each transport
 *       encodes it in its own way.
 *   <li>TLS: {@link TlsFiles}, {@link TlsMaterial}, {@link TlsReload}. The module of each transport makes its
 *       connections secure with these.
 *   <li>Blocking sockets: {@link SocketNetwork}, {@code SocketOutbound}.
 * </ul>
 */
@NullMarked
package io.quorate.transport.net;

import org.jspecify.annotations.NullMarked;
