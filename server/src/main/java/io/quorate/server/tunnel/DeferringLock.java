package io.quorate.server.tunnel;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A lock whose holder puts off its calls of other code until it has released it. Not reentrant. */
final class DeferringLock {
    private List<Runnable> deferred = new ArrayList<>();

    void run(Runnable change) {
        test(() -> {
            change.run();
            return true;
        });
    }

    boolean test(BooleanSupplier change) {
        boolean result;
        List<Runnable> due = List.of();
        synchronized (this) {
            result = change.getAsBoolean();
            if (!deferred.isEmpty()) {
                due = deferred;
                deferred = new ArrayList<>();
            }
        }
        due.forEach(Runnable::run);
        return result;
    }

    /** Runs a task on this thread, which holds the lock, after it has released it. */
    void defer(Runnable task) {
        deferred.add(task);
    }
}
