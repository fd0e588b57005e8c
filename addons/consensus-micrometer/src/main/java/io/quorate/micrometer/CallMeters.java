package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.CallRecorder;
import io.quorate.support.observe.ObservedKind;
import io.quorate.support.observe.Observers;
import io.quorate.support.observe.PortLevels;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The timers of a replica, or of all groups of a node together, with the meters of its client port. Thread-safe. */
final class CallMeters implements CallRecorder {

    private final MeterFactory meters;
    private final Observers observers;
    private final OutcomeTimers submits;
    private final OutcomeTimers reads;
    private final Map<CallOutcome, ExecutionTimes> executions = new EnumMap<>(CallOutcome.class);
    private final Timer syncs;

    // The following fields are guarded by this.
    private final List<Meter> bound = new ArrayList<>();
    private @Nullable PortMeters port;
    private boolean isClosed;

    private CallMeters(MeterFactory meters, Observers observers) {
        this.meters = meters;
        this.observers = observers;
        this.submits = new OutcomeTimers(
                meters,
                "submit",
                "Commands that the application has submitted in this process, up to their callbacks.");
        this.reads = new OutcomeTimers(
                meters,
                "read",
                "Reads and queries that the application has made in this process, up to their callbacks.");
        this.syncs = meters.timer("log.sync", "Writes of the log, each with its sync.");
        bound.addAll(submits.meters());
        bound.addAll(reads.meters());
        bound.add(syncs);
        for (CallOutcome outcome : List.of(CallOutcome.OK, CallOutcome.REJECTED, CallOutcome.FAILED)) {
            ExecutionTimes times = new ExecutionTimes();
            executions.put(outcome, times);
            bound.addAll(times.bind(meters.tagged("outcome", outcome.word())));
        }
    }

    static CallMeters bind(MeterFactory meters, Observers observers) {
        CallMeters calls = new CallMeters(meters, observers);
        observers.add(calls);
        observers.port().thenAccept(calls::bindPort);
        return calls;
    }

    private synchronized void bindPort(PortLevels levels) {
        if (!isClosed) {
            PortMeters created = new PortMeters(meters, levels);
            bound.addAll(created.meters());
            observers.add(created);
            port = created;
        }
    }

    @Override
    public void onCall(ObservedKind kind, CallOutcome outcome, long nanos) {
        if (kind == ObservedKind.SUBMIT) {
            submits.record(outcome, nanos);
        } else if (kind == ObservedKind.READ) {
            reads.record(outcome, nanos);
        }
    }

    @Override
    public void onExecuted(CallOutcome outcome, int count, long nanos) {
        Objects.requireNonNull(executions.get(outcome)).record(count, nanos);
    }

    @Override
    public void onSync(long nanos) {
        syncs.record(nanos, TimeUnit.NANOSECONDS);
    }

    synchronized void close() {
        isClosed = true;
        observers.remove(this);
        if (port != null) {
            observers.remove(port);
        }
        bound.forEach(meters.registry()::remove);
    }
}
