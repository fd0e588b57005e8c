package io.quorate.api.internal;

import org.jspecify.annotations.Nullable;

/**
 * The point between two commands of a batch. There a replica sees that its state machine makes progress, and ends a
 * batch that has outlasted its closing. Internal.
 *
 * @hidden
 */
public final class CommandBoundary {

    private static final ThreadLocal<@Nullable Runnable> OBSERVER = new ThreadLocal<>();

    private CommandBoundary() {}

    /** Sets what {@link #reach} runs on this thread; null for nothing. */
    public static void observe(@Nullable Runnable observer) {
        OBSERVER.set(observer);
    }

    /**
     * Call this before each step that applies or commits a command.
     *
     * @throws io.quorate.api.ConsensusException if the replica is closed, and the step must not run
     */
    public static void reach() {
        Runnable observer = OBSERVER.get();
        if (observer != null) {
            observer.run();
        }
    }
}
