package io.quorate.opentelemetry;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.quorate.support.observe.CallTracer;
import io.quorate.support.observe.TraceHeaders;
import io.quorate.support.observe.TracePlace;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * Reads OpenTelemetry's context and the MDC from a thread, or from headers. The headers are always W3C's, whatever
 * propagators the application has, since the other side may have others.
 */
final class ContextTracer implements CallTracer {

    static final String TRACEPARENT = "traceparent";
    static final String TRACESTATE = "tracestate";

    static final TextMapGetter<Map<String, String>> HEADERS = new TextMapGetter<>() {
        // Older versions of the API, which an application may bring, require it.
        @SuppressWarnings("deprecation")
        @Override
        public Iterable<String> keys(Map<String, String> headers) {
            return headers.keySet();
        }

        @Override
        public @Nullable String get(@Nullable Map<String, String> headers, String name) {
            return headers == null ? null : headers.get(name);
        }
    };

    private final Tracer spans;
    private final SharedLogKeys sharedKeys;

    ContextTracer(OpenTelemetry openTelemetry, SharedLogKeys sharedKeys) {
        this.spans = openTelemetry.getTracer("io.quorate");
        this.sharedKeys = sharedKeys;
    }

    Tracer spans() {
        return spans;
    }

    SharedLogKeys sharedKeys() {
        return sharedKeys;
    }

    @Override
    public TracePlace current() {
        return ContextTrace.ofCaller(
                this, Context.current(), Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of()));
    }

    @Override
    public TracePlace remote(TraceHeaders headers) {
        Context context = headers.traceparent().isEmpty()
                ? Context.root()
                : W3CTraceContextPropagator.getInstance()
                        .extract(
                                Context.root(),
                                Map.of(TRACEPARENT, headers.traceparent(), TRACESTATE, headers.tracestate()),
                                HEADERS);
        return ContextTrace.ofCaller(this, context, sharedKeys.logOf(headers.baggage()));
    }
}
