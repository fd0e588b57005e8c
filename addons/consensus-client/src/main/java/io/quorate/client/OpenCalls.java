package io.quorate.client;

import io.quorate.api.ConsensusError;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Counts and limits the calls of a client that its user has yet to hear of. Thread-safe. */
final class OpenCalls {

    private final int callsMax;
    private final long bytesMax;
    private final CompletableFuture<Boolean> drained = new CompletableFuture<>();
    private int calls;
    private long bytes;
    private boolean isClosed;

    OpenCalls(int callsMax, long bytesMax) {
        this.callsMax = callsMax;
        this.bytesMax = bytesMax;
    }

    /** Counts a call, or returns why it is refused. */
    synchronized @Nullable ConsensusError add(int size) {
        if (isClosed) {
            return new ConsensusError.Closed();
        }
        if (size > bytesMax) {
            return new ConsensusError.TooLarge("a call of the client", size, bytesMax);
        }
        if (calls == callsMax) {
            return new ConsensusError.Overloaded("the number of the client's pending calls", callsMax);
        }
        if (bytes + size > bytesMax) {
            return new ConsensusError.Overloaded("the size of the client's pending calls", bytesMax);
        }
        calls++;
        bytes += size;
        return null;
    }

    synchronized void remove(int size) {
        calls--;
        bytes -= size;
        if (isClosed && calls == 0) {
            drained.complete(true);
        }
    }

    /** Refuses new calls, and completes when none is left. */
    synchronized CompletableFuture<Boolean> drain() {
        isClosed = true;
        return calls == 0 ? CompletableFuture.completedFuture(true) : drained;
    }
}
