package io.quorate.cli.command;

import java.time.Duration;

/** The timeout that all calls of a command share. It runs from the first of them. */
public final class SharedTimeout {

    /**
     * A call has at least this part of it, so that nodes that answer can still be asked when one
     * that hangs has used it up.
     */
    private static final int LEAST_PART = 10;

    private boolean shared = true;
    private boolean running;
    private long begunNanos;

    /** Lets it run again from the next call. */
    synchronized void restart() {
        shared = true;
        running = false;
    }

    /** Gives each call all of it until {@link #restart}: for work of any length. */
    synchronized void applyToEachCall() {
        shared = false;
        running = false;
    }

    /** How long a call that begins now may take. */
    public synchronized Duration left(Duration whole) {
        if (!running) {
            running = shared;
            begunNanos = System.nanoTime();
            return whole;
        }
        Duration left = whole.minusNanos(System.nanoTime() - begunNanos);
        Duration least = whole.dividedBy(LEAST_PART);
        return left.compareTo(least) < 0 ? least : left;
    }

    synchronized boolean isOver(Duration whole) {
        return running && System.nanoTime() - begunNanos >= whole.toNanos();
    }
}
