package io.quorate.runtime.host;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * Runs a task on a lane, and reports its failure to a callback.
 *
 * <p>It catches everything except errors that are meant to kill the thread. The simulator's crash
 * is such an error: after a crash no code may run, not even a failure handler.
 */
final class Attempt {

    private Attempt() {}

    /** A task that may fail with an I/O error. */
    interface Action {
        void run() throws IOException;
    }

    /**
     * Runs {@code action}.
     *
     * @param onFailure receives the exception if the action fails
     * @return whether the action succeeded
     */
    static boolean run(Action action, Consumer<Throwable> onFailure) {
        try {
            action.run();
            return true;
        } catch (IOException
                | RuntimeException
                | AssertionError
                | LinkageError
                | VirtualMachineError e) {
            onFailure.accept(e);
            return false;
        }
    }
}
