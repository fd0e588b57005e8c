package io.quorate.kv.grpc;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Limits the calls in flight on one connection, summed over its gRPC streams that each carry many calls. Event loop
 * only.
 */
final class CallLimit {

    private final int max;

    /**
     * The actions that resume the streams that have stopped reading. They wait until the number of calls in flight is
     * below the limit.
     */
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    private int inFlight;

    /** @param max the number of calls in flight at which streams stop reading batches */
    CallLimit(int max) {
        this.max = max;
    }

    boolean isBelowLimit() {
        return inFlight < max;
    }

    /**
     * Runs {@code stream}, a callback that resumes a paused stream, once the number of calls in flight is below the
     * limit.
     */
    void await(Runnable stream) {
        if (!waiting.contains(stream)) {
            waiting.add(stream);
        }
    }

    void onCallStarted() {
        inFlight++;
    }

    void onCallsEnded(int calls) {
        inFlight -= calls;
        while (isBelowLimit() && !waiting.isEmpty()) {
            waiting.remove().run();
        }
    }
}
