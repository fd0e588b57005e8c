package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorate.client.RemoteClient;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.CallRecorder;
import io.quorate.support.observe.ObservedKind;
import io.quorate.support.observe.Observers;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;

/**
 * Binds the calls and retries of a {@link RemoteClient} to a registry, under names that begin with
 * {@code quorate.client}. They cover all groups of the client together.
 *
 * <pre>{@code
 * new RemoteClientMetrics(client).bindTo(registry);
 * }</pre>
 */
public final class RemoteClientMetrics implements MeterBinder, AutoCloseable {

    private final Observers observers;
    private final Tags tags;
    private final List<Runnable> closers = new CopyOnWriteArrayList<>();

    /** Creates the metrics of a client, without tags. */
    public RemoteClientMetrics(RemoteClient client) {
        this(client, Tags.empty());
    }

    /** Creates the metrics with tags, which tell several clients in one registry apart. */
    public RemoteClientMetrics(RemoteClient client, Iterable<Tag> tags) {
        this.observers = client.observers();
        this.tags = Tags.of(tags);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        MeterFactory.checkLibrary();
        MeterFactory meters = new MeterFactory(registry, "quorate.client.", tags);
        bind(meters.tagged("call", "submit"), ObservedKind.CLIENT_SUBMIT);
        bind(meters.tagged("call", "query"), ObservedKind.CLIENT_QUERY);
    }

    private void bind(MeterFactory meters, ObservedKind kind) {
        Calls calls = new Calls(
                kind,
                new OutcomeTimers(
                        meters, "calls", "Calls of the remote client with all their attempts, up to their callbacks."),
                new LongAdder());
        Meter retries = meters.counter(
                "retries", "Attempts of the remote client after the first of a call.", calls.retries::sum);
        observers.add(calls);
        closers.add(() -> {
            observers.remove(calls);
            calls.timers.meters().forEach(meters.registry()::remove);
            meters.registry().remove(retries);
        });
    }

    /** Removes the meters from their registries, so that another client can take their names. */
    @Override
    public void close() {
        closers.forEach(Runnable::run);
        closers.clear();
    }

    private record Calls(ObservedKind own, OutcomeTimers timers, LongAdder retries) implements CallRecorder {
        @Override
        public void onCall(ObservedKind kind, CallOutcome outcome, long nanos) {
            if (kind == own) {
                timers.record(outcome, nanos);
            }
        }

        @Override
        public void onRetry(ObservedKind kind) {
            if (kind == own) {
                retries.increment();
            }
        }
    }
}
