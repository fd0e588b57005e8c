package io.quorate.bench.load;

import io.quorate.cli.command.CommandRunner;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Generates operations on a {@link Target}, in a closed or an open loop, until it is stopped.
 *
 * <p>A closed loop keeps a fixed number of operations in flight. The thread that delivers an outcome begins the next
 * operation, so the load adds no thread hand-off and no allocation. After a failure, the load's own thread begins the
 * next one, once the target is ready again.
 *
 * <p>An open loop begins operations at even intervals, whatever became of earlier ones. A latency counts from the time
 * when the operation was due, which avoids coordinated omission.
 */
public final class Load implements AutoCloseable {

    /**
     * The most operations that an open loop keeps in flight: as many proposals as an engine admits. Further operations
     * wait, and the wait counts as latency.
     */
    private static final int OPEN_LOOP_SLOTS = 8_192;

    /** An open loop that is behind its schedule flushes after this many operations. */
    private static final int UNFLUSHED_MAX = 64;

    private static final long RETRY_MILLIS = 10;
    private static final long READY_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Target target;
    private final int slots;

    /** The rate of an open loop; 0 for a closed loop. */
    private final int perSecond;

    /** The {@link Call} slots that have no operation in flight. */
    private final BlockingQueue<Call> idle;

    private final Outcomes outcomes = new Outcomes();
    private final Thread driver;
    private volatile boolean stopping;
    private volatile boolean isDriverInTarget;
    private volatile @Nullable Throwable error;

    private Load(Target target, int slots, int perSecond) {
        this.target = target;
        this.slots = slots;
        this.perSecond = perSecond;
        this.idle = new ArrayBlockingQueue<>(slots);
        for (int slot = 0; slot < slots; slot++) {
            idle.add(new Call(slot));
        }
        this.driver = Threads.start("bench-load", this::drive);
    }

    /** Starts a closed loop. */
    public static Load closed(Target target, int outstanding) {
        return new Load(target, outstanding, 0);
    }

    /** Starts an open loop. */
    public static Load open(Target target, int perSecond) {
        return new Load(target, OPEN_LOOP_SLOTS, perSecond);
    }

    /** A slot for one operation in flight. It is reused for the next operation. */
    public final class Call {

        private final int slot;
        private long beginNanos;

        private Call(int slot) {
            this.slot = slot;
        }

        /** The index of this reusable call among those of the load, from 0 up. */
        public int slot() {
            return slot;
        }

        /** Delivers the outcome of the operation. May begin the next one on this thread. */
        public void complete(Outcome outcome) {
            long now = System.nanoTime();
            if (finish(outcome, now)) {
                begin(now);
            }
        }

        /**
         * Adapts a future to the contract of {@link Target#begin}. Returns the outcome if the future is already done;
         * otherwise returns null, and completes this call when the future completes.
         */
        public @Nullable Outcome follow(CompletableFuture<Outcome> future) {
            if (future.isDone()) {
                return future.join();
            }
            future.whenComplete((outcome, failure) -> {
                if (failure == null) {
                    complete(outcome);
                } else {
                    abort(failure);
                }
            });
            return null;
        }

        /**
         * Begins an operation, and further ones for as long as they complete at once. It uses a loop, because recursion
         * would overflow the stack.
         */
        private void begin(long nanos) {
            beginNanos = nanos;
            try {
                Outcome outcome = target.begin(this);
                while (outcome != null && finish(outcome, System.nanoTime())) {
                    beginNanos = System.nanoTime();
                    outcome = target.begin(this);
                }
            } catch (RuntimeException e) {
                abort(e);
            }
        }

        /** Counts an outcome, and returns whether the next operation follows at once. */
        private boolean finish(Outcome outcome, long now) {
            outcomes.add(outcome, now - beginNanos);
            boolean continues = perSecond == 0 && outcome.isDone() && !stopping;
            if (!continues) {
                idle.add(this);
            }
            return continues;
        }

        private void abort(Throwable failure) {
            error = failure;
            stopping = true;
            idle.add(this);
        }
    }

    private void drive() {
        try {
            if (perSecond == 0) {
                driveClosedLoop();
            } else {
                driveOpenLoop();
            }
        } catch (InterruptedException e) {
            // The load was stopped.
        } catch (IllegalStateException e) {
            // The target did not become ready.
            outcomes.add(Outcome.refused(String.valueOf(e.getMessage())), 0);
        } finally {
            target.flush();
        }
    }

    private void driveClosedLoop() throws InterruptedException {
        while (!stopping) {
            int waiting = idle.size();
            if (waiting > 0) {
                target.awaitReady();
            }
            for (; waiting > 0 && !stopping; waiting--) {
                beginUnlessStopping(idle.remove(), System.nanoTime());
            }
            target.flush();
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
    }

    private void driveOpenLoop() throws InterruptedException {
        target.awaitReady();
        long start = System.nanoTime();
        long checked = start;
        long failures = 0;
        for (long i = 0; !stopping; i++) {
            long due = start + Math.round(i * 1e9 / perSecond);
            if (i % UNFLUSHED_MAX == 0 || due - System.nanoTime() > 0) {
                target.flush();
            }
            Threads.parkUntil(due);
            if (due - checked > READY_CHECK_NANOS && outcomes.failures() > failures) {
                checked = due;
                failures = outcomes.failures();
                target.flush();
                target.awaitReady();
            }
            Call call = idle.poll();
            if (call == null) {
                target.flush();
                call = idle.take();
            }
            beginUnlessStopping(call, due);
        }
    }

    private void beginUnlessStopping(Call call, long dueNanos) {
        isDriverInTarget = true;
        if (stopping) {
            idle.add(call);
        } else {
            call.begin(dueNanos);
        }
        isDriverInTarget = false;
    }

    /** How many outcomes can come at once: all that a closed loop has in flight. */
    int burstSize() {
        return perSecond == 0 ? slots : 1;
    }

    Target target() {
        return target;
    }

    public Outcomes outcomes() {
        return outcomes;
    }

    /** Throws {@link IllegalStateException} if an exception of the target has aborted the load. */
    public void check() {
        Throwable cause = error;
        if (cause != null) {
            throw new IllegalStateException("the load failed: " + CommandRunner.message(cause), cause);
        }
    }

    /**
     * Begins no more operations, and waits for those in flight. Call it at most once.
     *
     * @throws IllegalStateException if the load was aborted, or an operation never completes
     */
    public void stop() throws InterruptedException {
        close();
        if (!driver.join(target.timeout())) {
            driver.interrupt();
            driver.join();
        }
        long deadline = System.nanoTime() + target.timeout().toNanos();
        for (int inFlight = slots; inFlight > 0; inFlight--) {
            if (idle.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS) == null) {
                throw new IllegalStateException(
                        inFlight + " of " + slots + " operations never completed; " + target.describe());
            }
        }
        check();
    }

    /** Begins no more operations, and abandons those in flight. */
    @Override
    public void close() {
        stopping = true;
        // An engine may write on its caller's thread, where an interrupt would close the file.
        if (!isDriverInTarget) {
            driver.interrupt();
        }
    }
}
