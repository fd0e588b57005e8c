/**
 * Runs the remote client on threads, and carries its calls over gRPC.
 *
 * <p>Begin at {@link GrpcHost}. With the client's {@link Credentials}, it opens a {@code GrpcConnection} to each client
 * port, whose {@code CallStream} batches each {@code StreamedCall}; a large one is a {@code UnaryCall}, and a feed a
 * {@code FeedCall}. {@code PortWire} has the methods and reads the statuses. {@link Libraries} checks those of the
 * application.
 */
@NullMarked
package io.quorate.client.grpc;

import org.jspecify.annotations.NullMarked;
