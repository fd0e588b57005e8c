package io.quorate.opentelemetry;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.CallStep;
import io.quorate.support.observe.ObservedKind;
import io.quorate.support.observe.TraceHeaders;
import io.quorate.support.observe.TracePlace;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * A place in a trace: OpenTelemetry's context, and the MDC of the call's caller.
 *
 * @param own the span that this object has started and must end; an invalid one if it has started none
 * @param isInCall whether this is a call or a step of one, whose IDs the MDC then shows; else it is the caller's place
 */
record ContextTrace(ContextTracer tracer, Context context, Map<String, String> log, Span own, boolean isInCall)
        implements TracePlace {

    private static final AttributeKey<String> OUTCOME = AttributeKey.stringKey("quorate.outcome");
    private static final AttributeKey<String> ENDPOINT = AttributeKey.stringKey("quorate.endpoint");

    static ContextTrace ofCaller(ContextTracer tracer, Context context, Map<String, String> log) {
        return new ContextTrace(tracer, context, log, Span.getInvalid(), false);
    }

    @Override
    public @Nullable TracePlace start(ObservedKind call) {
        Span span = switch (call) {
            case SUBMIT -> startSpan("quorate.submit", SpanKind.INTERNAL);
            case READ -> startSpan("quorate.read", SpanKind.INTERNAL);
            case PORT_SUBMIT -> startSpan("quorate.port.submit", SpanKind.SERVER);
            case PORT_QUERY -> startSpan("quorate.port.query", SpanKind.SERVER);
            case PORT_OTHER -> Span.getInvalid();
            case CLIENT_SUBMIT -> startSpan("quorate.client.submit", SpanKind.CLIENT);
            case CLIENT_QUERY -> startSpan("quorate.client.query", SpanKind.CLIENT);
        };
        boolean hasNothingToCarry = !span.isRecording() && log.isEmpty() && context.equals(Context.root());
        return hasNothingToCarry ? null : new ContextTrace(tracer, context.with(span), log, span, true);
    }

    /** The steps of a call that is not sampled only pass its context on. */
    @Override
    public TracePlace start(CallStep step) {
        if (!Span.fromContext(context).getSpanContext().isSampled()) {
            return new ContextTrace(tracer, context, log, Span.getInvalid(), true);
        }
        Span span = switch (step) {
            case FORWARD -> startSpan("quorate.forward", SpanKind.CLIENT);
            case QUORUM ->
                startSpan(
                        "quorate.quorum",
                        Span.fromContext(context).getSpanContext().isRemote() ? SpanKind.SERVER : SpanKind.INTERNAL);
            case EXECUTE -> startSpan("quorate.execute", SpanKind.INTERNAL);
            case QUERY -> startSpan("quorate.query", SpanKind.INTERNAL);
        };
        return new ContextTrace(tracer, context.with(span), log, span, true);
    }

    private Span startSpan(String name, SpanKind kind) {
        return tracer.spans()
                .spanBuilder(name)
                .setParent(context)
                .setSpanKind(kind)
                .startSpan();
    }

    /** The MDC is set first and restored last, since a framework may write to it when the context changes. */
    // The scope that it returns closes that of OpenTelemetry.
    @SuppressWarnings("MustBeClosedChecker")
    @Override
    public TracePlace.Scope enter() {
        Map<String, String> before = MDC.getCopyOfContextMap();
        boolean isEntered = false;
        try {
            setLog();
            TracePlace.Scope scope = leaving(context.makeCurrent(), before);
            isEntered = true;
            return scope;
        } finally {
            if (!isEntered) {
                replaceLog(before);
            }
        }
    }

    private static TracePlace.Scope leaving(
            io.opentelemetry.context.Scope current, @Nullable Map<String, String> before) {
        return () -> {
            try {
                current.close();
            } finally {
                replaceLog(before);
            }
        };
    }

    private void setLog() {
        replaceLog(log);
        SpanContext ids = Span.fromContext(context).getSpanContext();
        if (isInCall && ids.isValid()) {
            MDC.put("trace_id", ids.getTraceId());
            MDC.put("span_id", ids.getSpanId());
        }
    }

    private static void replaceLog(@Nullable Map<String, String> entries) {
        if (entries == null || entries.isEmpty()) {
            MDC.clear();
        } else {
            MDC.setContextMap(entries);
        }
    }

    @Override
    public TraceHeaders headers() {
        Map<String, String> headers = new HashMap<>();
        W3CTraceContextPropagator.getInstance().inject(context, headers, (_, name, value) -> headers.put(name, value));
        return new TraceHeaders(
                headers.getOrDefault(ContextTracer.TRACEPARENT, ""),
                headers.getOrDefault(ContextTracer.TRACESTATE, ""),
                tracer.sharedKeys().baggageOf(log));
    }

    @Override
    public void note(String name, long value) {
        own.setAttribute(name, value);
    }

    @Override
    public void onRetry(String endpoint) {
        own.addEvent("retry", Attributes.of(ENDPOINT, endpoint));
    }

    @Override
    public void end(CallOutcome outcome) {
        if (own.isRecording()) {
            own.setAttribute(OUTCOME, outcome.word());
            if (outcome != CallOutcome.OK && outcome != CallOutcome.REJECTED) {
                own.setStatus(StatusCode.ERROR, outcome.word());
            }
            own.end();
        }
    }
}
