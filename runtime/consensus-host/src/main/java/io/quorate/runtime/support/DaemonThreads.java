package io.quorate.runtime.support;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Creates all threads of the runtime. They are daemons, so an unclosed replica does not keep the JVM alive. */
public final class DaemonThreads {

    private static final long IDLE_SECONDS = 2;

    private DaemonThreads() {}

    /** Creates a thread without starting it. */
    public static Thread create(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * A factory that also passes each new thread to {@code onCreated}. Its threads have the context class loader of the
     * current thread, whichever thread starts them.
     */
    public static ThreadFactory factory(String name, Consumer<Thread> onCreated) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return task -> {
            Thread thread = create(name, task);
            thread.setContextClassLoader(loader);
            onCreated.accept(thread);
            return thread;
        };
    }

    /** An executor with one thread and an unbounded queue. It drops tasks that are submitted after its shutdown. */
    public static ThreadPoolExecutor serialExecutor(String name, Consumer<Thread> onCreated) {
        return new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                factory(name, onCreated),
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /** As {@link #serialExecutor}, for occasional work: its thread ends when it has been idle. */
    public static ThreadPoolExecutor occasionalExecutor(String name, Consumer<Thread> onCreated) {
        // Without a core thread, every task passes the queue. A new core thread would run its own task first.
        return new ThreadPoolExecutor(
                0,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                factory(name, onCreated),
                new ThreadPoolExecutor.DiscardPolicy());
    }
}
