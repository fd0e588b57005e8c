package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import io.quorate.support.observe.CallOutcome;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The timers of one kind of call. Each outcome has its series from the start, so that a rate shows its first call. */
final class OutcomeTimers {

    private final Map<CallOutcome, Timer> timers = new EnumMap<>(CallOutcome.class);

    OutcomeTimers(MeterFactory meters, String name, String description) {
        for (CallOutcome outcome : CallOutcome.values()) {
            timers.put(outcome, meters.tagged("outcome", outcome.word()).timer(name, description));
        }
    }

    void record(CallOutcome outcome, long nanos) {
        Objects.requireNonNull(timers.get(outcome)).record(nanos, TimeUnit.NANOSECONDS);
    }

    List<Meter> meters() {
        return List.copyOf(timers.values());
    }
}
