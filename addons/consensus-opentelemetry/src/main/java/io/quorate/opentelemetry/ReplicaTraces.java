package io.quorate.opentelemetry;

import io.opentelemetry.api.OpenTelemetry;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.support.observe.Observers;
import java.util.Set;

/**
 * Traces the commands, reads and queries of a replica or a node, and those at its client port. In {@code execute}, in a
 * query and in a callback, the call's span is current, and its MDC is set. A trace is no part of a command, so it
 * changes neither the log nor an idempotency key.
 *
 * <pre>{@code
 * new ReplicaTraces(openTelemetry).bindTo(replica);
 * }</pre>
 */
public final class ReplicaTraces {

    private final ContextTracer tracer;

    /** Creates traces of which no logging context crosses the network. */
    public ReplicaTraces(OpenTelemetry openTelemetry) {
        this(openTelemetry, Set.of());
    }

    /**
     * Creates traces that carry these entries of SLF4J's MDC across the network. The receiver must name a key too.
     *
     * @throws IllegalArgumentException unless each key has 1 to 64 letters, digits, dots, hyphens and underscores
     */
    public ReplicaTraces(OpenTelemetry openTelemetry, Set<String> sharedLogKeys) {
        this.tracer = new ContextTracer(openTelemetry, new SharedLogKeys(sharedLogKeys));
    }

    /** Traces a replica's calls from now on, in place of traces that were bound before. */
    public void bindTo(Replica replica) {
        Observers.of(replica).setTracer(tracer);
    }

    /** As {@link #bindTo(Replica)}, for all groups of a node, also those that it opens later. */
    public void bindTo(ReplicaNode node) {
        Observers.of(node).setTracer(tracer);
    }
}
