/**
 * A transport over long-lived gRPC streams. Each node opens one stream for messages and one for
 * bulk data to each peer, each on its own connection.
 */
@NullMarked
package io.quorate.transport.grpc;

import org.jspecify.annotations.NullMarked;
