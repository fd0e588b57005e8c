package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.CallRecorder;
import io.quorate.support.observe.ObservedKind;
import io.quorate.support.observe.PortLevels;
import io.quorate.support.session.CallerFailure;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** The meters of a client port. Thread-safe. */
final class PortMeters implements CallRecorder {

    private static final Map<ObservedKind, String> METHODS = Map.of(
            ObservedKind.PORT_SUBMIT, "submit", ObservedKind.PORT_QUERY, "query", ObservedKind.PORT_OTHER, "other");

    private final Map<ObservedKind, OutcomeTimers> calls = new EnumMap<>(ObservedKind.class);
    private final Map<CallerFailure.Code, LongAdder> refusals = new EnumMap<>(CallerFailure.Code.class);
    private final List<Meter> bound = new ArrayList<>();

    PortMeters(MeterFactory meters, PortLevels levels) {
        for (Map.Entry<ObservedKind, String> method : METHODS.entrySet()) {
            OutcomeTimers timers = new OutcomeTimers(
                    meters.tagged("call", method.getValue()),
                    "port.calls",
                    "Requests at the client port, up to their replies. Each attempt of a client counts.");
            calls.put(method.getKey(), timers);
            bound.addAll(timers.meters());
        }
        for (CallerFailure.Code code : CallerFailure.Code.values()) {
            LongAdder count = new LongAdder();
            refusals.put(code, count);
            bound.add(meters.tagged("reason", code.name().toLowerCase(Locale.ROOT))
                    .counter(
                            "port.refusals",
                            "Requests, feeds and streams that the client port has refused.",
                            count::sum));
        }
        bound.add(meters.gauge(
                "port.connections", "Open connections at the client port.", levels.connections()::getAsInt));
        bound.add(meters.gauge(
                "port.sessions",
                "Open sessions of remote clients. All members of a group have the same.",
                levels.sessions()::getAsInt));
        bound.add(meters.gauge("port.feeds", "Feeds that the client port serves.", levels.feeds()::getAsInt));
    }

    List<Meter> meters() {
        return bound;
    }

    @Override
    public void onCall(ObservedKind kind, CallOutcome outcome, long nanos) {
        OutcomeTimers timers = calls.get(kind);
        if (timers != null) {
            timers.record(outcome, nanos);
        }
    }

    @Override
    public void onRefusal(CallerFailure.Code code) {
        Objects.requireNonNull(refusals.get(code)).increment();
    }
}
