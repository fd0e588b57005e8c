package io.quorate.support;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A scope in which one thread submits several requests or results, such as all those of one network message. Follow-up
 * work, such as waking another thread, is deferred to the end of the scope and done once, so the receiver processes the
 * requests as one batch.
 *
 * <p>The thread must not block during a burst: it could wait for work that it has deferred itself.
 */
public final class Burst {

    /** The most tasks of {@link #atEndInPass} in one pass, so that their wake-ups are not late. */
    private static final int PASS_TASKS_MAX = 256;

    /** Bounds the passes that cause each other, so that their thread gets back to its own work. */
    private static final int DEPTH_MAX = 3;

    private static final ThreadLocal<@Nullable Burst> CURRENT = new ThreadLocal<>();

    /** How many bursts were ending on this thread when this one began. */
    private final int depth;

    private final List<Runnable> deferred = new ArrayList<>();
    private final List<Runnable> wakeUps = new ArrayList<>();
    private final List<Runnable> pass = new ArrayList<>();
    private volatile boolean hasEnded;

    private Burst(@Nullable Burst outer) {
        this.depth = outer == null ? 0 : outer.depth + 1;
    }

    /** Runs {@code calls} as a burst. If this thread is already in a burst, they become part of it. */
    public static void run(Runnable calls) {
        Burst outer = CURRENT.get();
        if (outer != null && !outer.hasEnded) {
            calls.run();
        } else {
            new Burst(outer).enclose(calls, outer);
        }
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
     * Internal. Runs calls that may block as a burst of their own. They get a task by which another thread can end it
     * early.
     *
     * @hidden
     */
    public static void runEndable(Consumer<Runnable> calls) {
        Burst burst = new Burst(null);
        burst.enclose(() -> calls.accept(burst::end), CURRENT.get());
    }

    /**
     * Internal. Whether this thread is in a burst.
     *
     * @hidden
     */
    public static boolean isOpen() {
        Burst burst = CURRENT.get();
        return burst != null && !burst.hasEnded;
    }

    private void enclose(Runnable calls, @Nullable Burst outer) {
        CURRENT.set(this);
        try {
            calls.run();
        } finally {
            try {
                end();
            } finally {
                CURRENT.set(outer);
            }
        }
    }

    /**
     * Defers {@code task} to the end of this thread's burst. Deferred tasks run in the order of these calls.
     *
     * @return false if this thread is not in a burst; the task is then not run
     */
    public static boolean atEnd(Runnable task) {
        Burst burst = CURRENT.get();
        return burst != null && burst.defer(burst.deferred, task);
    }

    /**
     * Internal. As {@link #atEnd}, for the work of one group. All such tasks run last, and together as a further burst:
     * one <em>pass</em> over the groups. They must not block.
     *
     * @hidden
     */
    public static boolean atEndInPass(Runnable task) {
        Burst burst = CURRENT.get();
        return burst != null && burst.depth < DEPTH_MAX && burst.defer(burst.pass, task);
    }

    /**
     * Internal. Runs a task that wakes another thread: now, or within a burst at its end, and then once, however often
     * the same object is passed.
     *
     * @hidden
     */
    public static void wake(Runnable wakeUp) {
        Burst burst = CURRENT.get();
        if (burst == null || !burst.deferOnce(wakeUp)) {
            wakeUp.run();
        }
    }

    private synchronized boolean defer(List<Runnable> tasks, Runnable task) {
        return !hasEnded && tasks.add(task);
    }

    private synchronized boolean deferOnce(Runnable wakeUp) {
        return !hasEnded && (wakeUps.contains(wakeUp) || wakeUps.add(wakeUp));
    }

    private void end() {
        synchronized (this) {
            if (hasEnded) {
                return;
            }
            hasEnded = true;
        }
        deferred.addAll(wakeUps);
        for (int from = 0; from < pass.size(); from += PASS_TASKS_MAX) {
            int first = from;
            int end = Math.min(pass.size(), from + PASS_TASKS_MAX);
            deferred.add(() -> run(() -> runAll(pass, first, end)));
        }
        runAll(deferred, 0, deferred.size());
    }

    /** Runs a range of tasks, even if one of them throws. */
    private static void runAll(List<Runnable> tasks, int from, int end) {
        int next = from;
        try {
            while (next < end) {
                next++;
                tasks.get(next - 1).run();
            }
        } finally {
            if (next < end) {
                runAll(tasks, next, end);
            }
        }
    }
}
