package io.quorate.cli.local;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The time limit of a polling loop. */
public final class Deadline {
    private final long endNanos;

    private Deadline(long endNanos) {
        this.endNanos = endNanos;
    }

    public static Deadline after(Duration timeout) {
        return new Deadline(System.nanoTime() + timeout.toNanos());
    }

    /** Sleeps until the next poll. Returns false at once if the deadline has passed. */
    public boolean pause(long millis) throws InterruptedException {
        if (System.nanoTime() - endNanos >= 0) {
            return false;
        }
        Thread.sleep(millis);
        return true;
    }

    /** Polls a condition. Returns false if the deadline passes before it holds. */
    public boolean await(long pollMillis, BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            if (!pause(pollMillis)) {
                return false;
            }
        }
        return true;
    }

    /** Polls until there is a result. Returns empty if the deadline passes first. */
    public <T> Optional<T> poll(long pollMillis, Supplier<Optional<T>> attempt) throws InterruptedException {
        Optional<T> result = attempt.get();
        while (result.isEmpty() && pause(pollMillis)) {
            result = attempt.get();
        }
        return result;
    }
}
