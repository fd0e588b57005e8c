package io.quorate.runtime.position;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateLock;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.host.apply.Holding;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;

/**
 * Follows the position of a state machine, which need not store the positions that it skips.
 *
 * <p>Invariant: whenever the lock is free, the state contains exactly the commands and timers up to {@link #position}.
 * Within a batch it may not: timers change it before its own position moves.
 */
final class TrackedStateMachine implements StateMachine {
    private final StateMachine state;
    private final List<ReplicaPositions.Listener> listeners;
    private final StateLock lock = new StateLock();

    // The following fields are guarded by the lock.
    private long position;

    /** Whether a change has failed, so that the state may lie between two positions. */
    private boolean isBroken;

    TrackedStateMachine(StateMachine state, List<ReplicaPositions.Listener> listeners) {
        this.state = state;
        this.listeners = listeners;
        this.position = state.lastApplied();
    }

    /** Runs a query between two batches, and gives it the position of the state. */
    <T> CompletionStage<T> query(LongFunction<T> query, Executor executor) {
        return lock.query(
                () -> {
                    if (isBroken) {
                        throw new IllegalStateException("the state is incomplete, since a change has failed");
                    }
                    return query.apply(position);
                },
                executor);
    }

    @Override
    public long lastApplied() {
        return state.lastApplied();
    }

    @Override
    public List<Bytes> apply(List<Decision> decisions) {
        long last;
        List<Bytes> results;
        lock.lock();
        try {
            isBroken = true;
            results = state.apply(decisions);
            isBroken = false;
            List<Decision> applied = Holding.applied(decisions, results);
            last = applied.isEmpty()
                    ? position
                    : applied.get(applied.size() - 1).position();
            position = last;
        } finally {
            lock.unlock();
        }
        listeners.forEach(listener -> listener.onApplied(last));
        return results;
    }

    @Override
    public void skipTo(long skipped) {
        lock.lock();
        try {
            state.skipTo(skipped);
            position = Math.max(position, skipped);
        } finally {
            lock.unlock();
        }
        listeners.forEach(listener -> listener.onApplied(skipped));
    }

    @Override
    public StateSnapshot prepareSnapshot() {
        lock.lock();
        try {
            return state.prepareSnapshot();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void restore(long restored, InputStream in) throws IOException {
        lock.lock();
        try {
            restoreOrBreak(restored, in);
            isBroken = false;
            position = restored;
        } finally {
            lock.unlock();
        }
        listeners.forEach(listener -> listener.onRestored(restored));
    }

    /** The sessions can still refuse a snapshot after the application has restored it. */
    private void restoreOrBreak(long restored, InputStream in) throws IOException {
        long before = state.lastApplied();
        boolean wasBroken = isBroken;
        isBroken = true;
        try {
            state.restore(restored, in);
        } catch (IOException | RuntimeException e) {
            isBroken = wasBroken || state.lastApplied() != before;
            throw e;
        }
    }

    @Override
    public void close() {
        state.close();
    }
}
