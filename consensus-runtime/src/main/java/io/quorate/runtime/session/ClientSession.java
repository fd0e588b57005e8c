package io.quorate.runtime.session;

import io.quorate.api.session.SequenceWindow;
import io.quorate.runtime.Invariant;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The submitting side of one session: the commands in flight, by their sequence numbers. A number
 * is acknowledged once it and all lower ones are removed. Not thread-safe.
 */
final class ClientSession {

    /**
     * The limit on the total size of the commands in flight, so that they leave room in the
     * transport's queues.
     */
    private static final long BYTES_MAX = 16 << 20;

    private final long id;
    private final SequenceWindow<Submission> inFlight = new SequenceWindow<>(0);
    private long last;
    private long bytes;

    /** The timestamp at which the group last confirmed that the session is open. */
    private long confirmedMillis;

    ClientSession(long id, long nowMillis) {
        this.id = id;
        this.confirmedMillis = nowMillis;
    }

    long id() {
        return id;
    }

    long acknowledged() {
        return inFlight.floor();
    }

    /** The highest sequence number so far. */
    long last() {
        return last;
    }

    boolean isIdle() {
        return last == acknowledged();
    }

    boolean hasRoom() {
        return last - acknowledged() < SessionCommand.WINDOW_SIZE && bytes < BYTES_MAX;
    }

    void confirm(long nowMillis) {
        confirmedMillis = nowMillis;
    }

    long unconfirmedMillis(long nowMillis) {
        return nowMillis - confirmedMillis;
    }

    /** Adds a command to those in flight, and returns its sequence number. */
    long add(Submission submission) {
        Invariant.check(hasRoom(), "command %d is added to the full session %d", last + 1, id);
        inFlight.put(++last, submission);
        bytes += submission.command().size();
        return last;
    }

    @Nullable Submission get(long sequence) {
        return inFlight.get(sequence);
    }

    /** Removes a command in flight, which must never be sent again. */
    void remove(long sequence) {
        bytes -= Objects.requireNonNull(inFlight.get(sequence)).command().size();
        inFlight.remove(sequence);
        long floor = acknowledged();
        while (floor < last && inFlight.get(floor + 1) == null) {
            floor++;
        }
        inFlight.raiseFloor(floor, removed -> {});
    }

    /** Visits the commands in flight. */
    void forEach(Consumer<Submission> visitor) {
        inFlight.forEach((submission, sequence) -> visitor.accept(submission));
    }
}
