package io.quorate.cli;

import io.quorate.cli.command.BackgroundTasks;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Closes an object once, on a separate thread, and waits for it only for a limited time. */
final class BoundedClose {

    private final Runnable close;
    private final Duration timeout;
    private final Consumer<Throwable> onFailure;
    private @Nullable CompletableFuture<Boolean> closed;

    /** @param onFailure receives the exception of {@code close}, or a {@link java.util.concurrent.TimeoutException} */
    BoundedClose(Runnable close, Duration timeout, Consumer<Throwable> onFailure) {
        this.close = close;
        this.timeout = timeout;
        this.onFailure = onFailure;
    }

    /** Starts closing, unless another call has, and waits until it completes or times out. */
    void await() {
        start().join();
    }

    private synchronized CompletableFuture<Boolean> start() {
        if (closed == null) {
            closed = CompletableFuture.runAsync(close, BackgroundTasks.named("close"))
                    .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .handle((done, failure) -> {
                        if (failure != null) {
                            onFailure.accept(failure);
                        }
                        return failure == null;
                    });
        }
        return closed;
    }
}
