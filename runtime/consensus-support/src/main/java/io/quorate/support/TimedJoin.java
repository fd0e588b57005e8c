package io.quorate.support;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits for a stage with a timeout, without {@linkplain ThreadSet#newTimer the JDK's timer}. Internal.
 *
 * @hidden
 */
public final class TimedJoin {

    private TimedJoin() {}

    /** As {@link CompletableFuture#join}, but returns {@code otherwise} after the timeout. */
    public static <T> T orElse(CompletionStage<T> stage, Duration timeout, T otherwise) {
        CompletableFuture<T> future = stage.toCompletableFuture();
        long deadline = System.nanoTime() + timeout.toNanos();
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return future.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    isInterrupted = true;
                }
            }
        } catch (ExecutionException e) {
            return future.join();
        } catch (TimeoutException e) {
            return otherwise;
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
