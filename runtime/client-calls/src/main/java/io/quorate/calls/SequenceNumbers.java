package io.quorate.calls;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Assigns sequence numbers to the commands of one session, and keeps the unfinished ones within the window that the
 * servers allow. Thread-safe.
 */
public final class SequenceNumbers {

    private final int windowSize;

    /** The numbers above the acknowledged ones that have ended. */
    private final Set<Long> ended = new HashSet<>();

    private final ArrayDeque<CompletableFuture<Long>> queue = new ArrayDeque<>();
    private long last;
    private long acknowledged;
    private boolean assigning;

    /** @param windowSize how far a number may be above {@link #acknowledged} */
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

    /**
     * Takes the next number, for an owner who has found {@linkplain #hasRoom room}, and never waits in {@link #next}.
     */
    public synchronized long take() {
        if (!hasRoom() || !queue.isEmpty()) {
            throw new IllegalStateException("the number after " + last + " is not free");
        }
        return ++last;
    }

    /** Whether the next number is within the window. */
    public synchronized boolean hasRoom() {
        return last - acknowledged() < windowSize;
    }

    /** Records, once for each number, that its command will not be sent again. */
    public void end(long number) {
        synchronized (this) {
            if (number != acknowledged + 1) {
                ended.add(number);
            } else {
                do {
                    acknowledged++;
                } while (!ended.isEmpty() && ended.remove(acknowledged + 1));
            }
            if (queue.isEmpty()) {
                return;
            }
        }
        assignNumbers();
    }

    /** The highest number up to which no command will be sent again. */
    public synchronized long acknowledged() {
        return acknowledged;
    }

    /**
     * Completes waiting futures. Only one thread does so at a time, in a loop, because a callback may finish a command
     * and would otherwise recurse.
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
            }
            first.complete(number);
        }
    }
}
