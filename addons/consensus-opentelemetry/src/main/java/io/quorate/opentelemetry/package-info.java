/**
 * Traces of commands and queries for OpenTelemetry. Begin at {@link ReplicaTraces}, or at {@link RemoteClientTraces}
 * for a process without a replica.
 *
 * <p>Both install a {@code ContextTracer}. A {@code ContextTrace} is one place in a trace, and {@code SharedLogKeys}
 * says what of its logging context crosses the network.
 */
@NullMarked
package io.quorate.opentelemetry;

import org.jspecify.annotations.NullMarked;
