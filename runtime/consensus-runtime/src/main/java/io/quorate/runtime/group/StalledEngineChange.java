package io.quorate.runtime.group;

import io.quorate.api.Concern;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.ChangeStep;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reports an engine change that is stuck at one of its steps. It looks at the step at each event of the engine, and
 * whenever it is asked. Thread-safe.
 */
final class StalledEngineChange implements EngineListener {
    private static final int MINUTES_MAX = 10;

    private final NodeId self;
    private final Supplier<ChangeStep> step;
    private final LongSupplier nanoTime;
    private ChangeStep last = ChangeStep.NONE;
    private long sinceNanos;

    StalledEngineChange(NodeId self, Supplier<ChangeStep> step, LongSupplier nanoTime) {
        this.self = self;
        this.step = step;
        this.nanoTime = nanoTime;
    }

    @Override
    public void onEvent(EngineEvent event) {
        observe();
    }

    private synchronized void observe() {
        ChangeStep now = step.get();
        if (now != last) {
            last = now;
            sinceNanos = nanoTime.getAsLong();
        }
    }

    synchronized List<Concern> concerns() {
        observe();
        if (last == ChangeStep.NONE || nanoTime.getAsLong() - sinceNanos < TimeUnit.MINUTES.toNanos(MINUTES_MAX)) {
            return List.of();
        }
        return List.of(new Concern(
                "engine-change",
                "the change of engine at node %s has been at one step for more than %s minutes"
                        .formatted(self, MINUTES_MAX),
                "see what it waits for",
                "quorate cluster explain"));
    }
}
