/**
 * A transport over long-lived TCP connections, in Thrift's framed compact protocol, with batching and optional mutual
 * TLS.
 *
 * <p>Applications choose it by the name {@code thrift}; {@link ThriftTransportProvider} has its settings. To read the
 * code, begin at {@code ThriftProtocol}.
 *
 * <ul>
 *   <li>Sending: {@code OutboundConnection}, which also compresses; {@code EnvelopeBatch}, {@code FrameOutput}.
 *   <li>Receiving: {@code InboundConnection}, {@code FrameInput}, {@code FrameReader}, {@code BatchReader},
 *       {@code Keepalives}.
 *   <li>The protocol: {@code Wire}, {@code FramedSocket}, the handshake's {@code GreetingCodec}, and {@code Tls}.
 * </ul>
 */
@NullMarked
package io.quorate.transport.thrift;

import org.jspecify.annotations.NullMarked;
