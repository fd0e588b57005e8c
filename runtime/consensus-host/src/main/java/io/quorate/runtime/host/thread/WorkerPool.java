package io.quorate.runtime.host.thread;

import io.quorate.runtime.support.Attempt;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A bounded number of threads that take tasks from one queue, in order. Only one thread is being woken at a time, and
 * the most recently active one is woken first. So short tasks run on few threads, with few context switches, while a
 * task that blocks delays no other. Idle threads exit.
 *
 * <p>Invariant: while tasks wait, a thread is being woken, or all threads are running tasks.
 */
public final class WorkerPool implements Executor {
    private final long idleNanos;

    private final int threadsMax;
    private final ThreadFactory factory;

    // The following fields are guarded by this.
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final ArrayDeque<Thread> idle = new ArrayDeque<>();
    private int threads;
    private @Nullable Thread waking;
    private boolean keepsIdleThreads = true;
    private boolean isClosed;

    public WorkerPool(int threadsMax, ThreadFactory factory) {
        this(threadsMax, Duration.ofSeconds(30), factory);
    }

    public WorkerPool(int threadsMax, Duration idle, ThreadFactory factory) {
        this.idleNanos = idle.toNanos();
        this.threadsMax = threadsMax;
        this.factory = factory;
    }

    /** Queues a task, unless the pool is closed. */
    @Override
    public void execute(Runnable task) {
        Thread called;
        synchronized (this) {
            if (isClosed) {
                return;
            }
            tasks.add(task);
            called = callWorker();
        }
        LockSupport.unpark(called);
    }

    /**
     * Picks an idle thread or starts a new one, if tasks wait and no thread is being woken yet. Returns the thread that
     * the caller must unpark, if any.
     */
    private @Nullable Thread callWorker() {
        if (waking != null || tasks.isEmpty()) {
            return null;
        }
        waking = idle.pollLast();
        if (waking == null && threads < threadsMax) {
            Thread created = factory.newThread(this::work);
            created.start();
            threads++;
            waking = created;
            return null;
        }
        return waking;
    }

    private void work() {
        for (Runnable task = take(); task != null; task = take()) {
            Attempt.run(
                    task::run,
                    failure -> Thread.currentThread()
                            .getUncaughtExceptionHandler()
                            .uncaughtException(Thread.currentThread(), failure));
        }
    }

    /** Waits for a task; null if the thread must exit. */
    private @Nullable Runnable take() {
        Thread self = Thread.currentThread();
        long deadline = System.nanoTime() + idleNanos;
        for (boolean hasParked = false; ; hasParked = true) {
            // A task may have left the interrupt flag set, which would end each park at once.
            Thread.interrupted();
            Runnable task;
            Thread called;
            synchronized (this) {
                if (self.equals(waking)) {
                    waking = null;
                } else if (hasParked) {
                    idle.remove(self);
                }
                task = tasks.poll();
                called = callWorker();
                if (task == null && (!keepsIdleThreads || System.nanoTime() - deadline >= 0)) {
                    threads--;
                    notifyAll();
                    return null;
                }
                if (task == null) {
                    idle.add(self);
                }
            }
            LockSupport.unpark(called);
            if (task != null) {
                return task;
            }
            LockSupport.parkNanos(this, deadline - System.nanoTime());
        }
    }

    /** From now on, a thread exits as soon as it finds no task. */
    public synchronized void endIdleThreads() {
        keepsIdleThreads = false;
        idle.forEach(LockSupport::unpark);
    }

    /**
     * Drops all tasks that are submitted from now on, and waits until the deadline for the threads to finish the queued
     * ones.
     */
    public synchronized void close(long deadlineNanos) throws InterruptedException {
        isClosed = true;
        endIdleThreads();
        while (threads > 0 && deadlineNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
        }
    }
}
