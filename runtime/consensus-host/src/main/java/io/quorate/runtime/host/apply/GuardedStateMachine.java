package io.quorate.runtime.host.apply;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.EngineContext;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.internal.CommandBoundary;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state machine as the host calls it. It counts the state machine's progress, and keeps a closed replica away from
 * it.
 *
 * <p>Invariant: once {@link #close} has returned, no call begins, and a running one passes no {@link CommandBoundary}.
 * Until that call returns, it is among the {@link AbandonedCalls}.
 */
public final class GuardedStateMachine implements StateMachine, InitialData.Source {

    private static final Logger LOG = LoggerFactory.getLogger(GuardedStateMachine.class);

    /** How long closing lets a batch go on. One that ends by itself leaves the state usable. */
    private static final long BATCH_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** How long closing waits in all. */
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(9);

    private final EngineContext context;
    private final StateMachine state;
    private final Runnable onBoundary = this::onBoundary;

    /** The calls and commands that have begun. Only the caller writes it. */
    private final AtomicLong steps = new AtomicLong();

    private volatile boolean isClosed;
    private volatile boolean isCutOff;

    // The following fields are guarded by this.
    private @Nullable Thread caller;
    private long closedNanos;
    private AbandonedCalls.@Nullable Key unfinished;

    public GuardedStateMachine(EngineContext context) {
        this.context = context;
        this.state = context.stateMachine();
    }

    @Override
    public Optional<InitialData> initialData() {
        return InitialData.of(state);
    }

    @Override
    public long lastApplied() {
        return state.lastApplied();
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        return applying(() -> state.apply(decisions));
    }

    Holding.Applied applyUntilHeld(List<Decision> decisions) {
        return applying(() -> Holding.apply(state, decisions));
    }

    private <T> T applying(Supplier<T> call) {
        enter();
        CommandBoundary.observe(onBoundary);
        try {
            return call.get();
        } finally {
            CommandBoundary.observe(null);
            leave();
        }
    }

    @Override
    public void skipTo(long position) {
        enter();
        try {
            state.skipTo(position);
        } finally {
            leave();
        }
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        enter();
        try {
            return state.prepareSnapshot();
        } finally {
            leave();
        }
    }

    @Override
    public void restore(long position, InputStream in) throws IOException {
        enter();
        try {
            state.restore(position, in);
        } finally {
            leave();
        }
    }

    /** Runs a task that uses the state machine as one call, or drops it if this is closed. */
    void runUnlessClosed(Runnable task) {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            enter();
        }
        try {
            task.run();
        } finally {
            leave();
        }
    }

    private synchronized void enter() {
        if (isClosed) {
            throw new ConsensusError.Closed().asException();
        }
        caller = Thread.currentThread();
        countStep();
    }

    private void onBoundary() {
        if (isCutOff) {
            throw new ConsensusError.Closed().asException();
        }
        countStep();
    }

    private void countStep() {
        steps.setOpaque(steps.getPlain() + 1);
    }

    private synchronized void leave() {
        caller = null;
        if (unfinished != null) {
            AbandonedCalls.remove(unfinished, Thread.currentThread());
        }
        if (isClosed) {
            notifyAll();
        }
    }

    /** A number that changes whenever the state machine begins a call or a command. */
    public long steps() {
        return steps.getOpaque();
    }

    /** The stack of the running call, for the log; null if the state machine is not in a call. */
    public @Nullable Throwable stack() {
        Thread running = caller();
        if (running == null) {
            return null;
        }
        Throwable stack = new Throwable("the stack of thread " + running.getName());
        stack.setStackTrace(running.getStackTrace());
        return stack;
    }

    private synchronized @Nullable Thread caller() {
        return caller;
    }

    public boolean isInCall() {
        return caller() != null;
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** Refuses further calls. The time that {@link #close} waits counts from the first such call. */
    public synchronized void beginClose() {
        if (!isClosed) {
            isClosed = true;
            closedNanos = System.nanoTime();
        }
    }

    /** Ends the use of the state machine, which stays open for its owner. */
    @Override
    public synchronized void close() {
        beginClose();
        awaitReturn(closedNanos + BATCH_NANOS);
        isCutOff = true;
        awaitReturn(closedNanos + CLOSE_NANOS);
        Thread running = caller;
        if (running != null) {
            unfinished = new AbandonedCalls.Key(context.storage().incarnation(), context.group());
            AbandonedCalls.add(unfinished, running);
            LOG.warn(
                    "node {} closes group {} during a call of its state machine; the group cannot be opened until that call returns",
                    context.self(),
                    context.group(),
                    stack());
        }
    }

    private void awaitReturn(long deadlineNanos) {
        boolean isInterrupted = false;
        while (caller != null && !caller.equals(Thread.currentThread()) && deadlineNanos - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
