/**
 * The gRPC channel from a client to one node, for the remote client and the key-value client.
 *
 * <p>Begin at {@link Channels}. {@link HostResolver} hands the endpoint to {@code RacingBalancer}, which connects it.
 * {@link SentTracer} tells whether a request may have reached the node, and {@link BytesMarshaller} carries batches
 * that are encoded already. {@link StreamCredit} bounds what a node sends ahead of a reader.
 */
@NullMarked
package io.quorate.client.channel;

import org.jspecify.annotations.NullMarked;
