package io.quorate.server.status;

import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.ChangeStep;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.function.Supplier;

/** Reports an engine change that is stuck at one of its steps. */
@Singleton
@Replicated
final class StalledEngineChange implements NodeService, StatusPart {
    private static final long PERIOD_MILLIS = 60_000;
    private static final int MINUTES_MAX = 10;

    private final Supplier<ChangeStep> step;
    private final Scheduler scheduler;
    private ChangeStep last = ChangeStep.NONE;
    private int minutes;
    private volatile boolean isStalled;

    @Inject
    StalledEngineChange(SwitchableEngine engine, Scheduler scheduler) {
        this(engine::step, scheduler);
    }

    StalledEngineChange(Supplier<ChangeStep> step, Scheduler scheduler) {
        this.step = step;
        this.scheduler = scheduler;
    }

    @Override
    public void start() {
        scheduler.every(PERIOD_MILLIS, this::check);
    }

    private void check() {
        ChangeStep now = step.get();
        minutes = now == last && now != ChangeStep.NONE ? minutes + 1 : 0;
        last = now;
        isStalled = minutes >= MINUTES_MAX;
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        if (isStalled && step.get() != ChangeStep.NONE) {
            StatusPart.concern(
                    status,
                    ConcernKind.ENGINE_CHANGE,
                    "the change of engine at node "
                            + status.getNode()
                            + " has been at one step for more than "
                            + MINUTES_MAX
                            + " minutes",
                    "see what it waits for",
                    "quorate cluster explain");
        }
    }
}
