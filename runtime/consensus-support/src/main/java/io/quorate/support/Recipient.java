package io.quorate.support;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Takes the outcome of one call, on any thread. A replica's parts pass it down instead of each returning a future of
 * its own. Of several outcomes, the first counts. Its methods neither block nor throw. Internal.
 *
 * @hidden
 */
public interface Recipient<T> {

    void complete(T value);

    void fail(Throwable failure);

    /** Whether nobody waits for the outcome any more, so that the call must not be sent again. */
    boolean isDone();

    /** Makes a call, and returns its outcome as a stage. Completing that gives up the call. */
    static <T> CompletionStage<T> stageOf(Consumer<Recipient<T>> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        call.accept(new Recipient<>() {
            @Override
            public void complete(T value) {
                result.complete(value);
            }

            @Override
            public void fail(Throwable failure) {
                result.completeExceptionally(failure);
            }

            @Override
            public boolean isDone() {
                return result.isDone();
            }
        });
        return result;
    }
}
