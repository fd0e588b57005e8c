/**
 * A transport over long-lived gRPC streams. Each node opens one stream for messages and one for bulk data to each peer,
 * each on its own connection.
 *
 * <p>Applications choose it by the name {@code grpc}; {@link GrpcTransportProvider} has its settings. To read the code,
 * begin at {@code GrpcNetwork}.
 *
 * <ul>
 *   <li>Sending: {@code StreamOutbound}, {@code BatchStream}, {@code PeerChannels}, and {@code OutboundConnection},
 *       which also turns compression on.
 *   <li>Receiving: {@code PeerServer}, {@code ServerSockets}, {@code IncomingCalls}, {@code InboundStream},
 *       {@code BatchReader}. {@code UnknownCallers} and {@code AnonymousCallLimit} limit callers that are no peers.
 *   <li>The protocol: {@code Wire}, the handshake's {@code GreetingCodec}, {@code Tls} and {@code Zstd}.
 * </ul>
 */
@NullMarked
package io.quorate.transport.grpc;

import org.jspecify.annotations.NullMarked;
