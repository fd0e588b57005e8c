package io.quorate.client.group;

import com.google.protobuf.ByteString;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.group.v1.SubmitReply;
import io.quorate.support.observe.ObservedCall;
import io.quorate.support.observe.TraceHeaders;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A submitted command, and what is known of its attempts. It has at most one at a time. */
final class Command {

    /** Its idempotency key; empty for none. */
    final String key;

    final ByteString bytes;
    final long deadlineNanos;
    private final Receiver<SubmitReply> receiver;

    /** Its number in all attempts; 0 until it has one. */
    long sequence;

    /** When it was last sent behind others. */
    long sentNanos;

    private @Nullable CompletableFuture<SubmitReply> attempt;

    /** Whether an attempt that has ended may have taken effect, or still may. */
    private boolean mayHaveRun;

    private boolean isFinished;
    private boolean wasSent;

    Command(String key, ByteString bytes, long deadlineNanos, Receiver<SubmitReply> receiver) {
        this.key = key;
        this.bytes = bytes;
        this.deadlineNanos = deadlineNanos;
        this.receiver = receiver;
    }

    /** Whether it has timed out, or its user has given up. It must not be sent from then on. */
    boolean isOver(long nowNanos) {
        return nowNanos - deadlineNanos >= 0 || receiver.hasGivenUp();
    }

    boolean isFinished() {
        return isFinished;
    }

    boolean mayHaveRun() {
        return mayHaveRun || isInFlight();
    }

    boolean isInFlight() {
        return attempt != null;
    }

    /** What the replica needs to continue the command's trace. */
    TraceHeaders traceHeaders() {
        ObservedCall observed = receiver.observed();
        return observed == null ? TraceHeaders.NONE : observed.headers();
    }

    void onSent(CompletableFuture<SubmitReply> sent, String endpoint) {
        if (wasSent) {
            onRetry(endpoint);
        }
        wasSent = true;
        attempt = sent;
    }

    /** The command is sent again, or the request for the session that it waits for. */
    void onRetry(String endpoint) {
        ObservedCall observed = receiver.observed();
        if (observed != null) {
            observed.onRetry(endpoint);
        }
    }

    /** A replica may hold the request for a session through an election, which no retry shows. */
    void onSessionOpened(long waitedNanos) {
        ObservedCall observed = receiver.observed();
        if (observed != null) {
            observed.note("quorate.session.wait_ms", TimeUnit.NANOSECONDS.toMillis(waitedNanos));
        }
    }

    void onAttemptEnded(boolean isOutcomeUnknown) {
        attempt = null;
        mayHaveRun |= isOutcomeUnknown;
    }

    /** The session has recorded a refusal, which holds for all attempts. */
    void onRefusalRecorded() {
        mayHaveRun = false;
    }

    /** Stops waiting for the attempt in flight, if there is one. */
    void endAttempt(RuntimeException why) {
        if (attempt != null) {
            attempt.completeExceptionally(why);
        }
    }

    void succeed(SubmitReply reply) {
        isFinished = true;
        receiver.onReply(reply);
    }

    /** Fails the command. A refusal says nothing of its other attempts, which may make the outcome unknown. */
    void fail(ConsensusException failure) {
        isFinished = true;
        ConsensusError error = failure.error();
        boolean isUnknown = error instanceof ConsensusError.Timeout || error instanceof ConsensusError.LeadershipLost;
        receiver.onFailure(isUnknown || !mayHaveRun() ? failure : unknownOutcome(failure));
    }

    private static ConsensusException unknownOutcome(ConsensusException refusal) {
        return new ConsensusException(
                new ConsensusError.LeadershipLost(refusal.getMessage() + "; the command may have taken effect"),
                refusal);
    }
}
