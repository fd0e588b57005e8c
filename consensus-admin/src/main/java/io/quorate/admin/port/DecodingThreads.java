package io.quorate.admin.port;

import com.sun.management.ThreadMXBean;
import io.quorate.api.Burst;
import io.quorate.api.ConsensusError;
import io.quorate.api.support.QueuedOnce;
import io.quorate.api.support.ThreadSet;
import io.quorate.runtime.caller.Decoding;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an application's codecs on the bytes of callers, one after the other, on a thread that
 * nothing else needs. Every replica decodes an accepted command again, and stops if that fails. So
 * bytes are refused here already if they take far more stack, heap or time than is usual.
 * Thread-safe.
 *
 * <p>Java cannot stop a codec that loops. Its thread is interrupted and left behind, and a new one
 * goes on.
 */
final class DecodingThreads implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DecodingThreads.class);

    /** How often {@link #watch} must be called. A pause of the process counts as one period. */
    static final Duration PERIOD = Duration.ofMillis(500);

    private static final int PERIODS_MAX = 4;

    /** A quarter of what the apply thread has by default. */
    private static final int STACK_BYTES = 256 << 10;

    private static final long ALLOCATED_BYTES_MIN = 32 << 20;
    private static final int ALLOCATED_PER_BYTE_MAX = 64;
    private static final int STUCK_MAX = 8;
    private static final int STUCK_PER_USER_MAX = 4;
    private static final int DELIVERED_TOGETHER_MAX = 128;

    private record Task<T>(
            String user, int bytes, Supplier<T> decoder, CompletableFuture<T> result) {

        /** Returns what completes the result. */
        Runnable run(ThreadMXBean meter) {
            long allowed = ALLOCATED_BYTES_MIN + (long) ALLOCATED_PER_BYTE_MAX * bytes;
            long allocated = 0;
            try {
                // A codec's first use may load classes and fill caches.
                for (int attempt = 0; attempt < 2; attempt++) {
                    long before = meter.getCurrentThreadAllocatedBytes();
                    T value = decoder.get();
                    allocated = meter.getCurrentThreadAllocatedBytes() - before;
                    if (allocated <= allowed) {
                        return () -> result.complete(value);
                    }
                }
            } catch (Throwable e) {
                return () -> result.completeExceptionally(e);
            }
            return refusal(
                    new ConsensusError.Invalid(
                            "the state machine takes "
                                    + allocated
                                    + " bytes of memory to decode these "
                                    + bytes));
        }

        Runnable refusal(ConsensusError error) {
            return () -> result.completeExceptionally(error.asException());
        }
    }

    private final ThreadMXBean meter = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private final ThreadSet threads = new ThreadSet();
    private final QueuedOnce delivery;
    private final Runnable wake = this::wake;

    // The following fields are guarded by this.
    private final Queue<Task<?>> waiting = new ArrayDeque<>();
    private List<Runnable> completions = new ArrayList<>();

    /** The users of the tasks whose threads were left behind, and still run. */
    private final List<String> stuck = new ArrayList<>();

    private @Nullable Thread worker;
    private @Nullable Task<?> running;
    private int runningPeriods;
    private boolean isClosed;

    /**
     * @param results completes the stages, one at a time
     */
    DecodingThreads(Executor results) {
        this.delivery = new QueuedOnce(results, this::deliver);
    }

    /** The decoding for one user, whose endless inputs leave threads for the others. */
    Decoding of(String user) {
        return new Decoding() {
            @Override
            public <T> CompletionStage<T> run(int bytes, Supplier<T> decoder) {
                Task<T> task = new Task<>(user, bytes, decoder, new CompletableFuture<>());
                if (add(task) && !Burst.atEnd(wake)) {
                    wake();
                }
                return task.result;
            }
        };
    }

    /** Returns whether the worker must be woken. */
    private synchronized boolean add(Task<?> task) {
        waiting.add(task);
        return waiting.size() == 1;
    }

    private synchronized void wake() {
        if (worker == null && !isClosed) {
            worker = threads.add(new Thread(null, this::work, "client-decoding", STACK_BYTES));
            worker.setDaemon(true);
            worker.start();
        }
        notifyAll();
    }

    private void work() {
        for (Task<?> task = take(); task != null; task = take()) {
            if (!finish(task, task.run(meter))) {
                return;
            }
        }
    }

    /** Waits for a task that may run; null once this is closed. */
    private synchronized @Nullable Task<?> take() {
        while (!isClosed) {
            Task<?> next = waiting.poll();
            if (!completions.isEmpty()
                    && (next == null || completions.size() >= DELIVERED_TOGETHER_MAX)) {
                delivery.request();
            }
            if (next == null) {
                awaitTask();
            } else if (stuck.size() >= STUCK_MAX
                    || Collections.frequency(stuck, next.user) >= STUCK_PER_USER_MAX) {
                completions.add(
                        next.refusal(
                                new ConsensusError.Overloaded(
                                        "the number of inputs on which the state machine's codec hangs",
                                        stuck.size())));
            } else {
                running = next;
                runningPeriods = 0;
                return next;
            }
        }
        return null;
    }

    private synchronized void awaitTask() {
        while (waiting.isEmpty() && !isClosed) {
            try {
                wait();
            } catch (InterruptedException e) {
                // A codec has left it behind, or isClosed is set.
            }
        }
    }

    /** Returns false if this thread was left behind, and its task is refused already. */
    private synchronized boolean finish(Task<?> task, Runnable completion) {
        if (!Thread.currentThread().equals(worker)) {
            stuck.remove(task.user);
            return false;
        }
        running = null;
        completions.add(completion);
        return true;
    }

    /** Refuses the task that has run for too long, if there is one. */
    synchronized void watch() {
        Task<?> task = running;
        if (task != null && worker != null && ++runningPeriods > PERIODS_MAX) {
            long millis = PERIOD.toMillis() * PERIODS_MAX;
            LOG.warn(
                    "a codec has not returned after {} ms from {} bytes of a client; let it check the lengths that it reads",
                    millis,
                    task.bytes);
            completions.add(
                    task.refusal(
                            new ConsensusError.Invalid(
                                    "the state machine cannot decode these bytes within "
                                            + millis
                                            + " ms")));
            stuck.add(task.user);
            worker.interrupt();
            worker = null;
            running = null;
            wake();
        }
        if (!completions.isEmpty()) {
            delivery.request();
        }
    }

    private void deliver() {
        List<Runnable> due;
        synchronized (this) {
            due = completions;
            completions = new ArrayList<>();
        }
        Burst.run(() -> due.forEach(Runnable::run));
    }

    /** Drops the tasks, whose connections are closed. */
    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        threads.interrupt();
        threads.awaitExit(PERIOD);
    }
}
