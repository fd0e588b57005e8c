package io.quorate.runtime.storage.wal;

import java.util.concurrent.Executor;

/** Runs an action once a log has committed nothing for a full period. */
final class IdleWatch {

    private final Executor afterPeriod;
    private final Runnable action;
    private volatile boolean hasCommitted;
    private boolean isWatching;

    /** @param afterPeriod runs each task one period later, on the serial executor that calls {@link #begin} */
    IdleWatch(Executor afterPeriod, Runnable action) {
        this.afterPeriod = afterPeriod;
        this.action = action;
    }

    /** Records that the log is active. May be called on any thread. */
    void onCommit() {
        hasCommitted = true;
    }

    /** Starts watching for an idle period, unless a watch is already running. */
    void begin() {
        if (!isWatching) {
            isWatching = true;
            hasCommitted = false;
            afterPeriod.execute(this::periodEnded);
        }
    }

    private void periodEnded() {
        isWatching = false;
        if (hasCommitted) {
            begin();
        } else {
            action.run();
        }
    }
}
