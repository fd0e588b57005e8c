package io.quorate.cli.command;

import java.time.Duration;

/** The timeout that all calls of a command share. It starts with the first call. */
public final class SharedTimeout {

    /**
     * A call gets at least a tenth of the timeout, so that healthy nodes can still be called after a call to a hanging
     * node has used up the shared timeout.
     */
    private static final int MINIMUM_DIVISOR = 10;

    private boolean shared = true;
    private boolean running;
    private long begunNanos;

    /** Restarts the timeout with the next call. */
    public synchronized void restart() {
        shared = true;
        running = false;
    }

    /**
     * Gives each call the full timeout, until {@link #restart} is called. For commands that make an unlimited number of
     * calls.
     */
    synchronized void applyToEachCall() {
        shared = false;
        running = false;
    }

    /** How long a call that begins now may take. */
    public synchronized Duration left(Duration full) {
        if (!running) {
            running = shared;
            begunNanos = System.nanoTime();
            return full;
        }
        Duration left = full.minusNanos(System.nanoTime() - begunNanos);
        Duration least = full.dividedBy(MINIMUM_DIVISOR);
        return left.compareTo(least) < 0 ? least : left;
    }

    synchronized boolean isOver(Duration full) {
        return running && System.nanoTime() - begunNanos >= full.toNanos();
    }
}
