package io.quorate.calls;

import java.util.ArrayDeque;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Assigns sequence numbers to the commands of one session, and keeps the unfinished ones within the
 * window that the servers allow. Thread-safe.
 */
public final class SequenceNumbers {

    private final int windowSize;
    private final TreeSet<Long> open = new TreeSet<>();
    private final ArrayDeque<CompletableFuture<Long>> queue = new ArrayDeque<>();
    private long last;
    private boolean assigning;

    /**
     * @param windowSize how far a number may be above {@link #acknowledged}
     */
    public SequenceNumbers(int windowSize) {
        this.windowSize = windowSize;
    }

    /** Completes with the next sequence number, as soon as that is within the window. */
    public CompletableFuture<Long> next() {
        CompletableFuture<Long> number = new CompletableFuture<>();
        synchronized (this) {
            queue.add(number);
        }
        assignNumbers();
        return number;
    }

    /** Whether the next number is within the window. */
    public synchronized boolean hasRoom() {
        return last - acknowledged() < windowSize;
    }

    /** Records that the command with this number will not be sent again. */
    public void end(long number) {
        synchronized (this) {
            open.remove(number);
        }
        assignNumbers();
    }

    /** The highest number up to which no command will be sent again. */
    public synchronized long acknowledged() {
        return open.isEmpty() ? last : open.first() - 1;
    }

    /**
     * Completes waiting futures. Only one thread does so at a time, in a loop, because a callback
     * may finish a command and would otherwise recurse.
     */
    private void assignNumbers() {
        synchronized (this) {
            if (assigning) {
                return;
            }
            assigning = true;
        }
        while (true) {
            @Nullable CompletableFuture<Long> first;
            long number;
            synchronized (this) {
                first = hasRoom() ? queue.poll() : null;
                if (first == null) {
                    assigning = false;
                    return;
                }
                number = ++last;
                open.add(number);
            }
            first.complete(number);
        }
    }
}
