package io.quorate.server.digest;

import io.quorate.api.OperationProgress;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Hashes the states of one replica, one at a time. */
public interface DigestWorker extends Executor {

    /** Empty unless a digest is being computed, or waits for its turn. Never blocks. */
    default Optional<OperationProgress> progress() {
        return Optional.empty();
    }

    /** Runs an action once the worker has stopped, and dropped the tasks that had not begun. */
    default void onStop(Runnable action) {}
}
