package io.quorate.api;

/**
 * How a node talks to its peers.
 *
 * @param name that of the transport at the member's address, such as {@code grpc}
 * @param hasTls whether it uses TLS; during a {@link TransportChange}, whether both ports do
 */
public record TransportStatus(String name, boolean hasTls) {}
