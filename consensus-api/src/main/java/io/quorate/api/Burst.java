package io.quorate.api;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A scope in which one thread submits several requests or results, such as all those of one network
 * message. Follow-up work, such as waking another thread, is deferred to the end of the scope and
 * done once, so the receiver processes the requests as one batch.
 *
 * <p>The thread must not block during a burst: it could wait for work that it has deferred itself.
 */
public final class Burst {

    private static final ThreadLocal<@Nullable Burst> CURRENT = new ThreadLocal<>();

    private final List<Runnable> deferred = new ArrayList<>();

    private boolean hasEnded;

    private Burst() {}

    /**
     * Runs {@code calls} as a burst. If this thread is already in a burst, they become part of it.
     */
    public static void run(Runnable calls) {
        if (CURRENT.get() != null) {
            calls.run();
            return;
        }
        new Burst().enclose(calls);
    }

    /**
     * Internal. As {@link #run}, for a call that has a result.
     *
     * @hidden
     */
    public static <T> T call(Supplier<T> call) {
        List<T> result = new ArrayList<>(1);
        run(() -> result.add(call.get()));
        return result.get(0);
    }

    /**
     * Internal. Runs calls that may block as a burst. They get a task by which another thread can
     * end it early.
     *
     * @hidden
     */
    public static void runEndable(Consumer<Runnable> calls) {
        Burst burst = new Burst();
        burst.enclose(() -> calls.accept(burst::end));
    }

    private void enclose(Runnable calls) {
        CURRENT.set(this);
        try {
            calls.run();
        } finally {
            CURRENT.set(null);
            end();
        }
    }

    /**
     * Defers {@code task} to the end of this thread's burst. Deferred tasks run in the order of
     * these calls.
     *
     * @return false if this thread is not in a burst; the task is then not run
     */
    public static boolean atEnd(Runnable task) {
        Burst burst = CURRENT.get();
        return burst != null && burst.defer(task);
    }

    private synchronized boolean defer(Runnable task) {
        return !hasEnded && deferred.add(task);
    }

    private void end() {
        synchronized (this) {
            if (hasEnded) {
                return;
            }
            hasEnded = true;
        }
        runDeferred(0);
    }

    /** Runs the deferred tasks from index {@code from} on, even if one of them throws. */
    private void runDeferred(int from) {
        int next = from;
        try {
            while (next < deferred.size()) {
                next++;
                deferred.get(next - 1).run();
            }
        } finally {
            if (next < deferred.size()) {
                runDeferred(next);
            }
        }
    }
}
