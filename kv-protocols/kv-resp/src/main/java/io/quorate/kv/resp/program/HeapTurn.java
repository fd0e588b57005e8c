package io.quorate.kv.resp.program;

import io.quorate.kv.program.CallLimits;
import io.quorate.kv.resp.program.data.UnitLimits;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Makes one run of the program wait before it takes much heap, while other runs in this process do. The limits of a
 * call suit a few runs at a time, and each namespace has runs of its own. Waiting affects no result.
 *
 * <p>A read never waits for a command, nor a command for a read: a waiting read holds a lock of its store, which a
 * command may need.
 */
final class HeapTurn implements AutoCloseable {

    /** A namespace applies one command at a time, so it cannot hold up another by itself. */
    private static final int COMMANDS_AT_ONCE = 2;

    private static final Semaphore COMMANDS = new Semaphore(COMMANDS_AT_ONCE, true);
    private static final Semaphore READS = new Semaphore(1, true);

    /**
     * Any number of namespaces may apply at once, so the small commands that are not tiny are counted too: 12 that hold
     * more than 512 KiB run at a time.
     */
    static final int SMALL_AT_ONCE = 12;

    private static final Semaphore SMALL_COMMANDS = new Semaphore(SMALL_AT_ONCE, true);
    private static final long TINY_BYTES_MAX = 512 << 10;

    /** No ordinary query holds more than this. */
    private static final long SMALL_BYTES_MIN = 8 << 20;

    /** A run is small up to a call's memory divided by this number. */
    private static final int SMALL_DIVISOR = 8;

    private final Semaphore turns;
    private final int permits;
    private final long smallBytesMax;
    private boolean isCounted;
    private boolean isTaken;

    private HeapTurn(Semaphore turns, int permits, @Nullable CallLimits limits) {
        this.turns = turns;
        this.permits = permits;
        this.smallBytesMax =
                limits == null ? Long.MAX_VALUE : Math.max(SMALL_BYTES_MIN, limits.bytesMax() / SMALL_DIVISOR);
    }

    /** On a small heap, a script may take more than a call's memory, and so runs alone. */
    static HeapTurn ofCommand(@Nullable CallLimits limits) {
        boolean isAlone = limits != null && limits.bytesMax() < UnitLimits.FIXED.scriptBytesMax();
        return new HeapTurn(COMMANDS, isAlone ? COMMANDS_AT_ONCE : 1, limits);
    }

    /** For a query, or the trial of a command. */
    static HeapTurn ofRead(@Nullable CallLimits limits) {
        return new HeapTurn(READS, 1, limits);
    }

    /** Returns once the run may hold this much heap. */
    void await(long bytes) {
        if (bytes > TINY_BYTES_MAX && !isCounted && turns.equals(COMMANDS) && smallBytesMax < Long.MAX_VALUE) {
            SMALL_COMMANDS.acquireUninterruptibly();
            isCounted = true;
        }
        if (bytes > smallBytesMax && !isTaken) {
            turns.acquireUninterruptibly(permits);
            isTaken = true;
        }
    }

    @Override
    public void close() {
        if (isTaken) {
            isTaken = false;
            turns.release(permits);
        }
        if (isCounted) {
            isCounted = false;
            SMALL_COMMANDS.release();
        }
    }
}
