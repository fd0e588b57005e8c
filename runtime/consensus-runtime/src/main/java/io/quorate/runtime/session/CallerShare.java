package io.quorate.runtime.session;

import io.quorate.api.ConsensusError;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Lets remote callers use three quarters of a limit that they share with the application, so that its own calls find
 * room. Thread-safe.
 */
final class CallerShare {

    private final String what;
    private final long countMax;
    private final long bytesMax;

    // The following fields are guarded by this.
    private long count;
    private long bytes;

    CallerShare(String what, long sharedCountMax, long sharedBytesMax) {
        this.what = what;
        this.countMax = sharedCountMax - sharedCountMax / 4;
        this.bytesMax = sharedBytesMax - sharedBytesMax / 4;
    }

    /** Counts a call until it ends, or throws without starting it. */
    <T> CompletionStage<T> run(int size, Supplier<CompletionStage<T>> call) {
        add(size);
        return CompletableFuture.completedFuture(call)
                .thenCompose(Supplier::get)
                .whenComplete((value, failure) -> remove(size));
    }

    private synchronized void add(int size) {
        if (count >= countMax) {
            throw new ConsensusError.Overloaded("the number of " + what, countMax).asException();
        }
        if (count > 0 && bytes + size > bytesMax) {
            throw new ConsensusError.Overloaded("the size of " + what, bytesMax).asException();
        }
        count++;
        bytes += size;
    }

    private synchronized void remove(int size) {
        count--;
        bytes -= size;
    }
}
