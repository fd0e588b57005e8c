package io.quorate.runtime.caller;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Runs an application's codec on bytes that may be anything. */
public interface Decoding {

    /** Runs each on its caller's thread, without limits. */
    Decoding IN_PLACE = new Decoding() {
        @Override
        public <T> CompletionStage<T> run(int bytes, Supplier<T> decoder) {
            return CompletableFuture.completedFuture(decoder).thenApply(Supplier::get);
        }
    };

    /**
     * Completes with what the decoder returns or throws, or with a refusal if it exceeds a limit. The stages complete
     * in the order of the calls.
     *
     * @param bytes the size of its input
     * @param decoder has no effect, and may be run again
     */
    <T> CompletionStage<T> run(int bytes, Supplier<T> decoder);
}
