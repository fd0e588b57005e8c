package io.quorate.runtime.generation;

import io.quorate.runtime.host.Lanes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the tasks of a loop lane during a start: an engine may apply seals, which queue tasks,
 * before its own start returns.
 */
final class StartGate implements Executor {
    private final Lanes lanes;

    /** Null once the gate is open. */
    private @Nullable List<Runnable> held = new ArrayList<>();

    StartGate(Lanes lanes) {
        this.lanes = lanes;
    }

    @Override
    public synchronized void execute(Runnable task) {
        if (held == null) {
            lanes.loop(task);
        } else {
            held.add(task);
        }
    }

    synchronized void open() {
        Objects.requireNonNull(held).forEach(lanes::loop);
        held = null;
    }
}
