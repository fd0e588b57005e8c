package io.quorate.kv.protocol;

import java.time.Duration;

/**
 * The limits that protect a node from its clients. They are the same for all front ends. How a front end reacts at a
 * limit depends on what its protocol can express: it applies backpressure, returns an error, or closes the connection.
 *
 * @param connectionsMax the number of connections of one front end
 * @param callsMax the number of calls in flight on one connection
 * @param unreadBytesMax the bytes of replies that one client may leave unread
 * @param bufferedBytesMax the bytes of requests and replies that all connections may hold together
 * @param requestTimeout how long a partly received request may take to arrive completely
 * @param idleTimeout how long a connection may stay open without a call
 */
public record FrontEndLimits(
        int connectionsMax,
        int callsMax,
        long unreadBytesMax,
        long bufferedBytesMax,
        Duration requestTimeout,
        Duration idleTimeout) {

    /** The limits of a node with enough memory and file descriptors. A node with less of either has lower limits. */
    public static final FrontEndLimits DEFAULT =
            new FrontEndLimits(10_000, 4_096, 64L << 20, 256L << 20, Duration.ofSeconds(30), Duration.ofMinutes(10));

    /** How long {@link KvFrontEnd#close} waits for the calls in flight. */
    public static final Duration SHUTDOWN_GRACE = Duration.ofSeconds(2);
}
