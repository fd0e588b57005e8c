package io.quorate.runtime.feed;

import io.quorate.api.internal.RateLimit;
import io.quorate.runtime.platform.Lanes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Makes the readers of a feed's backlog yield to the group's commands, with which they share the processors. While
 * events are being applied, those readers share a {@link RateLimit}, and work in short slices. Thread-safe.
 *
 * <p>Beyond that rate, each reader may take twice what is applied. So one that keeps up never waits, and one that lags
 * gains on any writers, however many readers there are.
 */
final class ReaderPace {
    static final int BYTES_PER_SECOND = 16 << 20;
    static final int SLICE_BYTES = 32 << 10;

    /** An event costs about as much processor time as this many bytes of its content. */
    static final int EVENT_BYTES = 256;

    /** A group without an event for this long is idle, and its readers have no limit. */
    static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Lanes lanes;
    private final RateLimit limit = new RateLimit(BYTES_PER_SECOND, Duration.ofMillis(2));

    /** The cost of all applied events, and the time of the last. Only the apply thread writes them. */
    private volatile long appliedBytes;

    private volatile long appliedNanos;

    ReaderPace(Lanes lanes) {
        this.lanes = lanes;
        this.appliedNanos = lanes.nanoTime() - IDLE_NANOS;
    }

    private static long costOf(Entry event) {
        return EVENT_BYTES + event.storedBytes();
    }

    /** Call it on the apply thread, before a reader can see the events. */
    void onApplied(List<Entry> events) {
        if (!events.isEmpty()) {
            long bytes = appliedBytes;
            for (Entry event : events) {
                bytes += costOf(event);
            }
            appliedBytes = bytes;
            appliedNanos = lanes.nanoTime();
        }
    }

    /** @param resume is called when a pause is over. It must not block */
    Account open(Runnable resume) {
        return new Account(resume);
    }

    /** What one reader may take before it needs a turn. One thread at a time uses it. */
    final class Account {
        private final Runnable resume;
        private long creditedBytes = appliedBytes;
        private long balance;
        private volatile boolean isPaused;

        private Account(Runnable resume) {
            this.resume = resume;
        }

        boolean isPaused() {
            return isPaused;
        }

        /** Charges an event that the reader gets, which may begin a pause. */
        void charge(Entry event) {
            long applied = appliedBytes;
            // A reader that was stuck for long must not make up for all of it at once.
            balance = Math.min(BYTES_PER_SECOND, balance + 2 * (applied - creditedBytes)) - costOf(event);
            creditedBytes = applied;
            if (balance > -SLICE_BYTES) {
                return;
            }
            long now = lanes.nanoTime();
            long waitNanos =
                    now - appliedNanos < IDLE_NANOS ? limit.reserve(Math.clamp(-balance, 0, BYTES_PER_SECOND), now) : 0;
            balance = 0;
            if (waitNanos > 0) {
                isPaused = true;
                lanes.loopAfter(waitNanos, () -> {
                    isPaused = false;
                    resume.run();
                });
            }
        }
    }
}
