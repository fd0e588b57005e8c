package io.quorate.admin.port;

import com.sun.management.ThreadMXBean;
import io.quorate.api.ConsensusError;
import io.quorate.runtime.caller.Decoding;
import io.quorate.support.Burst;
import io.quorate.support.QueuedOnce;
import io.quorate.support.ThreadSet;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs an application's codecs on the bytes of callers, on threads that nothing else needs. Each user's inputs are
 * decoded one after the other, and users take turns. Every replica decodes an accepted command again, and stops if that
 * fails. So bytes are refused here already if they take far more stack, heap or time than is usual. Thread-safe.
 *
 * <p>Java cannot stop a codec that loops. Its thread is interrupted and left behind, and a new one goes on.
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
    private static final int WORKERS_MAX = 4;

    /** From this many threads that were left behind, one is enough to refuse its user. */
    private static final int STUCK_MAX = 8;

    private static final int STUCK_PER_USER_MAX = 4;
    private static final int DELIVERED_TOGETHER_MAX = 128;

    private record Task<T>(int bytes, Supplier<T> decoder, CompletableFuture<T> result) {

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
            return refusal(new ConsensusError.Invalid(
                    "the state machine takes " + allocated + " bytes of memory to decode these " + bytes));
        }

        Runnable refusal(ConsensusError error) {
            return () -> result.completeExceptionally(error.asException());
        }
    }

    /** The tasks of one user, who has at most one thread at a time. It exists while there are any. */
    private static final class Line {
        final String user;
        final Queue<Task<?>> waiting = new ArrayDeque<>();

        Line(String user) {
            this.user = user;
        }
    }

    /** A task that a thread runs. */
    private static final class Turn {
        final Line line;
        final Task<?> task;
        int periods;

        Turn(Line line, Task<?> task) {
            this.line = line;
            this.task = task;
        }
    }

    private final ThreadMXBean meter = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private final ThreadSet threads = new ThreadSet();
    private final QueuedOnce delivery;
    private final Runnable wake = this::wake;

    // The following fields are guarded by this.
    private final Map<String, Line> lines = new HashMap<>();

    /** The lines that wait for a thread, in the order of their turns. */
    private final Queue<Line> ready = new ArrayDeque<>();

    private final Map<Thread, Turn> turns = new HashMap<>();
    private List<Runnable> completions = new ArrayList<>();

    /** The users of the tasks whose threads were left behind, and still run. */
    private final List<String> stuck = new ArrayList<>();

    /** The threads that were not left behind. */
    private int workers;

    private boolean isClosed;

    /** @param results completes the stages, one at a time */
    DecodingThreads(Executor results) {
        this.delivery = new QueuedOnce(results, this::deliver);
    }

    /** The decoding for one user, whose slow or endless inputs leave threads for the others. */
    Decoding of(String user) {
        return new Decoding() {
            @Override
            public <T> CompletionStage<T> run(int bytes, Supplier<T> decoder) {
                Task<T> task = new Task<>(bytes, decoder, new CompletableFuture<>());
                if (add(user, task) && !Burst.atEnd(wake)) {
                    wake();
                }
                return task.result;
            }
        };
    }

    /** Returns whether a worker must be woken. */
    private synchronized boolean add(String user, Task<?> task) {
        Line line = lines.get(user);
        boolean isNew = line == null;
        if (line == null) {
            line = new Line(user);
            lines.put(user, line);
            ready.add(line);
        }
        line.waiting.add(task);
        return isNew;
    }

    private synchronized void wake() {
        while (workers < Math.min(lines.size(), WORKERS_MAX) && !isClosed) {
            workers++;
            Thread worker = threads.add(new Thread(null, this::work, "client-decoding", STACK_BYTES));
            worker.setDaemon(true);
            worker.start();
        }
        notifyAll();
    }

    private void work() {
        for (Turn turn = take(); turn != null; turn = take()) {
            if (!finish(turn.line, turn.task.run(meter))) {
                return;
            }
        }
    }

    /** Waits for a task that may run; null once this is closed. */
    private synchronized @Nullable Turn take() {
        while (!isClosed) {
            Line next = ready.poll();
            if (next == null) {
                awaitLine();
                continue;
            }
            Task<?> task = next.waiting.remove();
            int own = Collections.frequency(stuck, next.user);
            if (own < (stuck.size() < STUCK_MAX ? STUCK_PER_USER_MAX : 1)) {
                Turn turn = new Turn(next, task);
                turns.put(Thread.currentThread(), turn);
                return turn;
            }
            endTurn(
                    next,
                    task.refusal(new ConsensusError.Overloaded(
                            "the number of inputs on which the state machine's codec hangs", own)));
        }
        return null;
    }

    private synchronized void awaitLine() {
        while (ready.isEmpty() && !isClosed) {
            try {
                wait();
            } catch (InterruptedException e) {
                // A codec has left it behind, or isClosed is set.
            }
        }
    }

    /** Returns false if this thread was left behind, and its task is refused already. */
    private synchronized boolean finish(Line line, Runnable completion) {
        if (turns.remove(Thread.currentThread()) == null) {
            stuck.remove(line.user);
            return false;
        }
        endTurn(line, completion);
        return true;
    }

    private synchronized void endTurn(Line line, Runnable completion) {
        completions.add(completion);
        if (line.waiting.isEmpty()) {
            lines.remove(line.user);
        } else {
            ready.add(line);
        }
        if (line.waiting.isEmpty() || completions.size() >= DELIVERED_TOGETHER_MAX) {
            delivery.request();
        }
    }

    /** Refuses the tasks that have run for too long. */
    synchronized void watch() {
        for (Thread worker : List.copyOf(turns.keySet())) {
            Turn turn = Objects.requireNonNull(turns.get(worker));
            if (++turn.periods > PERIODS_MAX) {
                leaveBehind(worker, turn);
            }
        }
        if (!completions.isEmpty()) {
            delivery.request();
        }
    }

    private synchronized void leaveBehind(Thread worker, Turn turn) {
        long millis = PERIOD.toMillis() * PERIODS_MAX;
        LOG.warn(
                "a codec has not returned after {} ms from {} bytes of a client; let it check the lengths that it reads",
                millis,
                turn.task.bytes);
        turns.remove(worker);
        stuck.add(turn.line.user);
        workers--;
        worker.interrupt();
        endTurn(
                turn.line,
                turn.task.refusal(new ConsensusError.Invalid(
                        "the state machine cannot decode these bytes within " + millis + " ms")));
        wake();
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
