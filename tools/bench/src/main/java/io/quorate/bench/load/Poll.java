package io.quorate.bench.load;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls for a condition. A timeout throws {@link IllegalStateException} with the given message. */
public final class Poll {

    private static final long INTERVAL_MILLIS = 20;

    private Poll() {}

    /** Returns the first value that the lookup finds. */
    public static <T> T forValue(Duration timeout, Supplier<Optional<T>> lookup, Supplier<String> message)
            throws InterruptedException {
        return forValue(timeout, INTERVAL_MILLIS, lookup, message);
    }

    /** Returns the first value that the lookup finds, with another pause between two lookups. */
    public static <T> T forValue(
            Duration timeout, long intervalMillis, Supplier<Optional<T>> lookup, Supplier<String> message)
            throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Optional<T> value = lookup.get();
        while (value.isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(message.get());
            }
            TimeUnit.MILLISECONDS.sleep(intervalMillis);
            value = lookup.get();
        }
        return value.get();
    }

    public static void until(Duration timeout, BooleanSupplier condition, Supplier<String> message)
            throws InterruptedException {
        forValue(timeout, () -> Optional.of(condition.getAsBoolean()).filter(holds -> holds), message);
    }
}
