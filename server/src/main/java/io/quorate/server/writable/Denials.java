package io.quorate.server.writable;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Remembers that the leader has denied this node access. The leader logs every denial, so it is
 * asked again only after a pause that grows. Thread-safe.
 */
final class Denials {

    private static final long PAUSE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private record Denial(int leader, Finding finding, long firstNanos, long lastNanos) {

        /** As long as the denials have lasted, so each pause doubles that time. */
        long pauseNanos() {
            return Math.max(PAUSE_NANOS_MIN, Math.min(PAUSE_NANOS_MAX, lastNanos - firstNanos));
        }
    }

    private final LongSupplier nanoTime;
    private @Nullable Denial last;

    Denials(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void onDenied(int leader, Finding finding) {
        long now = nanoTime.getAsLong();
        long first = last != null && last.leader() == leader ? last.firstNanos() : now;
        last = new Denial(leader, finding, first, now);
    }

    synchronized void onAdmitted() {
        last = null;
    }

    /**
     * The denial that stands in place of asking a leader; empty if it is time to ask.
     *
     * @param needsAccess false if the writes in question are not forwarded, so that asking again is
     *     of no use
     */
    synchronized Optional<Finding> standing(int leader, boolean needsAccess) {
        if (last == null || last.leader() != leader) {
            return Optional.empty();
        }
        boolean isDue = needsAccess && nanoTime.getAsLong() - last.lastNanos() >= last.pauseNanos();
        return isDue ? Optional.empty() : Optional.of(last.finding());
    }
}
