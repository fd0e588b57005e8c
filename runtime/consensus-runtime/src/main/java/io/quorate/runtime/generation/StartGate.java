package io.quorate.runtime.generation;

import io.quorate.runtime.platform.Lanes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the tasks of a loop lane until an engine has started. While it starts, an engine may apply {@link Seal}
 * commands, and the tasks that these queue must not run yet.
 */
final class StartGate implements Executor {
    private final Lanes lanes;

    /** The tasks that are held back; null once the gate is open. */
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
