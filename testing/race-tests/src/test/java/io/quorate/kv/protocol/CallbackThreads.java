package io.quorate.kv.protocol;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/** Starts the workers of {@link Callbacks} as threads of a scenario. */
final class CallbackThreads implements Executor {

    private final Queue<Thread> started = new ConcurrentLinkedQueue<>();

    @Override
    public void execute(Runnable worker) {
        Thread thread = Callbacks.newThread(worker);
        // Lincheck does not control daemons.
        thread.setDaemon(false);
        thread.start();
        started.add(thread);
    }

    void join() throws InterruptedException {
        while (!started.isEmpty()) {
            started.remove().join();
        }
    }
}
