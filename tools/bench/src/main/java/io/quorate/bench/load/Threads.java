package io.quorate.bench.load;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.util.concurrent.locks.LockSupport;

/** Starts the benchmarks' threads. They are daemons, so none keeps the process alive. */
public final class Threads {

    private Threads() {}

    public static Thread start(String name, Runnable task) {
        Thread thread = new ThreadFactoryBuilder()
                .setDaemon(true)
                .setNameFormat(name)
                .build()
                .newThread(task);
        thread.start();
        return thread;
    }

    /** Parks, because {@code Thread.sleep} rounds to milliseconds. */
    public static void parkUntil(long nanos) {
        while (nanos - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }
}
