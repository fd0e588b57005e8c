package io.quorate.opentelemetry;

import io.opentelemetry.api.OpenTelemetry;
import io.quorate.client.RemoteClient;
import java.util.Set;

/**
 * Traces the commands and queries of a {@link RemoteClient}, and sends their context to the replicas. A callback runs
 * with the span and the MDC that its caller had.
 *
 * <pre>{@code
 * new RemoteClientTraces(openTelemetry).bindTo(client);
 * }</pre>
 */
public final class RemoteClientTraces {

    private final ContextTracer tracer;

    /** Creates traces of which no logging context crosses the network. */
    public RemoteClientTraces(OpenTelemetry openTelemetry) {
        this(openTelemetry, Set.of());
    }

    /**
     * Creates traces that carry these entries of SLF4J's MDC across the network. The receiver must name a key too.
     *
     * @throws IllegalArgumentException unless each key has 1 to 64 letters, digits, dots, hyphens and underscores
     */
    public RemoteClientTraces(OpenTelemetry openTelemetry, Set<String> sharedLogKeys) {
        this.tracer = new ContextTracer(openTelemetry, new SharedLogKeys(sharedLogKeys));
    }

    /** Traces a client's calls from now on, in place of traces that were bound before. */
    public void bindTo(RemoteClient client) {
        client.observers().setTracer(tracer);
    }
}
