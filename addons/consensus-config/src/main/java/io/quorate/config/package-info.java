/**
 * Starts a replica, a node or a client from a config file, variables and system properties.
 *
 * <p>Begin at {@link ReplicaConfig}, or at {@link ClientConfig} for a process that holds no replica. The subpackages
 * are internal: {@code reader} reads all configs, and {@code application} has the keys of an application.
 */
@NullMarked
package io.quorate.config;

import org.jspecify.annotations.NullMarked;
