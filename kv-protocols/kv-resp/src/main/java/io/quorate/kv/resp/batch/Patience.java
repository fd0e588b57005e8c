package io.quorate.kv.resp.batch;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides whether the client of a {@link Pipeline} has given up. A closed connection alone does not show that, since
 * clients send commands and close at once. Calls must also have failed during one wait for a reply, and either the
 * client has closed well into that wait, or the wait has been longer than an election.
 */
final class Patience {

    /** A client that closes later than this has waited for its reply. */
    private static final long AT_ONCE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long ELECTION_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    private final LongSupplier failedCalls;
    private final LongSupplier nanoTime;
    private boolean isClosed;
    private boolean hasGivenUp;

    private boolean isWaiting;
    private long waitingSinceNanos;
    private long failedCallsBefore;
    private boolean hasClosedLate;

    Patience(LongSupplier failedCalls, LongSupplier nanoTime) {
        this.failedCalls = failedCalls;
        this.nanoTime = nanoTime;
    }

    /** Begins a wait for a reply, unless one is under way. */
    void beginWait() {
        if (!isWaiting) {
            isWaiting = true;
            waitingSinceNanos = nanoTime.getAsLong();
            failedCallsBefore = failedCalls.getAsLong();
            hasClosedLate = false;
        }
    }

    void endWait() {
        hasGivenUp = hasGivenUp();
        isWaiting = false;
    }

    void onClose() {
        if (!isClosed) {
            isClosed = true;
            hasClosedLate = isWaiting && waitedNanos() > AT_ONCE_NANOS_MAX;
        }
    }

    /** Once true, it stays so. Hence no write runs after one that was dropped. */
    boolean hasGivenUp() {
        return hasGivenUp
                || (isClosed
                        && isWaiting
                        && failedCalls.getAsLong() != failedCallsBefore
                        && (hasClosedLate || waitedNanos() > ELECTION_NANOS_MAX));
    }

    private long waitedNanos() {
        return nanoTime.getAsLong() - waitingSinceNanos;
    }
}
