/**
 * Starts a replica, a node or a client from a config file, variables and system properties.
 *
 * <p>Begin at {@link ReplicaConfig}, or at {@link ClientConfig} for a process that holds no replica.
 */
@NullMarked
package io.quorate.config;

import org.jspecify.annotations.NullMarked;
