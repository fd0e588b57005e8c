package io.quorate.runtime.host;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Lets only as many remote queries of a replica run at once as their answers have room, judged by the recent answers. A
 * state that locks itself runs one query at a time, which never waits here. Thread-safe. Internal.
 *
 * @hidden
 */
public final class AnswerRoom {

    private final int bytesMax;
    private final Semaphore room;

    /** The largest recent answer. An update that is lost in a race does no harm. */
    private volatile int expectedBytes;

    /** Has a sixteenth of the heap, since a query holds its answer also before that is encoded. */
    public AnswerRoom() {
        this((int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 16));
    }

    AnswerRoom(int bytesMax) {
        this.bytesMax = bytesMax;
        this.room = new Semaphore(bytesMax, /* fair= */ true);
    }

    /** Runs a query, once enough of those that run have ended. */
    public <T> T run(Supplier<T> query) {
        int bytes = Math.min(expectedBytes, bytesMax);
        room.acquireUninterruptibly(bytes);
        try {
            return query.get();
        } finally {
            room.release(bytes);
        }
    }

    public void onAnswer(int bytes) {
        int before = expectedBytes;
        expectedBytes = Math.max(bytes, before - before / 8);
    }
}
