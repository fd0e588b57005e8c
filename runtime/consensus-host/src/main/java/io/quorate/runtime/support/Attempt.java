package io.quorate.runtime.support;

import io.quorate.runtime.platform.ProcessCrash;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Runs a task on a lane, and reports its failure to a callback.
 *
 * <p>It catches everything except a {@link ProcessCrash}, since an application's code may throw any error. Internal.
 *
 * @hidden
 */
public final class Attempt {

    private Attempt() {}

    /**
     * A task that may fail with an I/O error. Internal.
     *
     * @hidden
     */
    public interface Action {
        void run() throws IOException;
    }

    /**
     * Runs {@code action}.
     *
     * @param onFailure receives the exception if the action fails
     * @return whether the action succeeded
     */
    public static boolean run(Action action, Consumer<Throwable> onFailure) {
        try {
            action.run();
            return true;
        } catch (ProcessCrash e) {
            throw e;
        } catch (Throwable e) {
            onFailure.accept(e);
            return false;
        }
    }
}
