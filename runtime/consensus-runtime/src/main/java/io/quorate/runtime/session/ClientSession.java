package io.quorate.runtime.session;

import io.quorate.api.NodeId;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.admission.SendWindow;
import io.quorate.runtime.forward.Run;
import io.quorate.support.ResultWindow;
import io.quorate.support.session.SequenceWindow;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The submitting side of one session: the commands in flight, by their sequence numbers. A number is acknowledged once
 * it and all lower ones are removed. Not thread-safe.
 *
 * <p>The group refuses a command whose predecessor is missing. So sending goes back to the first one that has failed,
 * and goes on from there in order.
 */
final class ClientSession {

    /** The limit on the total size of the commands in flight, so that they leave room in the transport's queues. */
    private static final long BYTES_MAX = 16 << 20;

    private final long id;
    private final SequenceWindow<Submission> inFlight = new SequenceWindow<>(0);
    private long last;
    private long bytes;
    private final SendWindow window;

    /** The node that gets the commands. */
    private @Nullable NodeId leader;

    /** The commands in flight up to this number are on their way to it, in order. */
    private long sent;

    /** The size of the results that have arrived since a command last acknowledged any. */
    private long keptBytes;

    /** The timestamp at which the group last confirmed that the session is open. */
    private long confirmedMillis;

    ClientSession(long id, long nowMillis, SendWindow window) {
        this.window = window;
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

    /** Whether a new command may follow those in flight. */
    boolean hasRoom() {
        return sent == last && last - acknowledged() < SessionCommand.WINDOW_SIZE && bytes < BYTES_MAX;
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
        window.onSent(submission.command().size());
        sent = last;
        keptBytes = 0;
        return last;
    }

    /** Takes the next command that must be sent again now, and returns its number; 0 if there is none. */
    long nextRetry(Route.View view) {
        if (!view.leader().equals(leader)) {
            leader = view.leader();
            sent = 0;
        }
        sent = Math.max(sent, acknowledged());
        while (sent < last) {
            Submission next = unanswered(sent + 1);
            if (next != null
                    && (next.isOver(view.atNanos())
                            || !next.retry().isDue(view.leader(), view.atNanos())
                            || !window.results().hasRoom(sent - acknowledged()))) {
                return 0;
            }
            sent++;
            if (next != null) {
                return sent;
            }
        }
        return 0;
    }

    private @Nullable Submission unanswered(long sequence) {
        Submission submission = inFlight.get(sequence);
        return submission == null || submission.isAnswered() ? null : submission;
    }

    /** Schedules another attempt for a command that was refused or lost. */
    void retry(long sequence, long nowNanos) {
        Submission failed = unanswered(sequence);
        if (failed == null) {
            return;
        }
        if (failed.retry().isAwaited()) {
            failed.setRetry(failed.retry().refused(nowNanos));
        }
        sent = Math.min(sent, sequence - 1);
    }

    /**
     * As {@link #retry}, for a command that came out of order. Outcomes arrive in order, so the commands that were sent
     * before it, and have none, were lost.
     */
    void retryUpTo(long sequence, long nowNanos) {
        long floor = sequence <= sent ? acknowledged() : sent;
        for (long each = sequence; each > floor; each--) {
            Submission earlier = unanswered(each);
            if (earlier != null && !earlier.retry().isAwaited()) {
                return;
            }
            retry(each, nowNanos);
        }
    }

    boolean needsAcknowledgement() {
        return isIdle() && keptBytes > ResultWindow.IDLE_BYTES_MAX;
    }

    /** A call without effect that lets the group forget large results, if no command will do so. */
    Optional<Run> takeAcknowledgement() {
        if (!needsAcknowledgement()) {
            return Optional.empty();
        }
        keptBytes = 0;
        return Optional.of(Run.of(
                id,
                last,
                SessionCommand.Call.acknowledgement(confirmedMillis, id, last).encode()));
    }

    /** Removes a command that has its final outcome. */
    void finish(long sequence, int outcomeBytes, long nowNanos) {
        keptBytes += outcomeBytes;
        window.results().onResult(outcomeBytes);
        window.onSucceeded(take(sequence), nowNanos);
    }

    @Nullable
    Submission get(long sequence) {
        return inFlight.get(sequence);
    }

    /** Removes a command in flight, which must never be sent again. */
    void remove(long sequence) {
        window.onFailed(take(sequence));
    }

    /** Removes a command, and returns its size. */
    private int take(long sequence) {
        int size = Objects.requireNonNull(inFlight.get(sequence)).command().size();
        bytes -= size;
        inFlight.remove(sequence);
        long floor = acknowledged();
        while (floor < last && inFlight.get(floor + 1) == null) {
            floor++;
        }
        inFlight.raiseFloor(floor, removed -> {});
        return size;
    }

    /** Visits the commands in flight, with their numbers. */
    void forEach(ObjLongConsumer<Submission> visitor) {
        inFlight.forEach(visitor);
    }
}
