package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadResult;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.support.Recipient;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.ObservedCall;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A submitted command that has no result yet. The {@link Submitter}'s lock guards its timers. */
final class Submission {

    /** A condition that is looked at only when the session is open and a command's turn has come. */
    interface Gate {
        boolean isOpen();

        /** Releases held commands once the gate is open, or fails them. */
        void await(List<Submission> held);
    }

    private final SessionCommand.@Nullable Key key;
    private final Bytes command;
    private final int requiredVersion;
    private final Recipient<Bytes> recipient;
    /** Null if nobody observes its call. It is set before the command is passed on. */
    private @Nullable ObservedCall observed;

    private volatile boolean hasFailed;
    private long deadlineNanos;
    private RetryTimer retry = RetryTimer.UNSENT;
    private volatile boolean isHeld;
    private volatile boolean isUnchecked;
    private volatile @Nullable Gate gate;
    private final boolean needsPosition;

    /** Where this replica has first applied a copy with a result; 0 until then. */
    private volatile long position;

    private boolean isAnswered;

    /** Whether a snapshot has replaced this replica's state since the last attempt. */
    private boolean mayBeInSnapshot;

    Submission(SessionCommand.@Nullable Key key, Bytes command, int requiredVersion, Recipient<Bytes> recipient) {
        this.key = key;
        this.command = command;
        this.requiredVersion = requiredVersion;
        this.needsPosition = false;
        this.recipient = recipient;
    }

    /** A command that waits until this replica has applied it, and so knows its position. */
    Submission(
            SessionCommand.@Nullable Key key,
            Bytes command,
            int requiredVersion,
            Recipient<Positioned<Bytes>> recipient,
            ReplicaPositions positions) {
        this.key = key;
        this.command = command;
        this.requiredVersion = requiredVersion;
        this.needsPosition = true;
        this.recipient = new WithPosition(recipient, positions);
    }

    @Nullable
    ObservedCall observed() {
        return observed;
    }

    Submission observedAs(@Nullable ObservedCall call) {
        observed = call;
        return this;
    }

    SessionCommand.@Nullable Key key() {
        return key;
    }

    Bytes command() {
        return command;
    }

    int requiredVersion() {
        return requiredVersion;
    }

    RetryTimer retry() {
        return retry;
    }

    void setRetry(RetryTimer retry) {
        this.retry = retry;
        if (retry.isAwaited()) {
            mayBeInSnapshot = false;
        }
    }

    /** As {@link RetryTimer#wasLate}. */
    boolean wasLate(NodeId leader, long atNanos) {
        return !isAnswered && retry.wasLate(leader, atNanos);
    }

    /**
     * Whether it waits for a {@link VersionCheck} or a {@link CodecCheck}. It keeps its place in the order meanwhile.
     */
    boolean isHeld() {
        return isHeld || isUnchecked;
    }

    /** Holds it for a {@link CodecCheck}, whatever its gate does meanwhile. */
    void setUnchecked(boolean unchecked) {
        isUnchecked = unchecked;
    }

    boolean hasFailed() {
        return hasFailed;
    }

    void setHeld(boolean held) {
        isHeld = held;
    }

    void setGate(Gate gate) {
        this.gate = gate;
    }

    boolean hasGate() {
        return gate != null;
    }

    /** The gate at which it must wait; null if it has none, or that is open. */
    @Nullable
    Gate closedGate() {
        Gate own = gate;
        return own == null || own.isOpen() ? null : own;
    }

    boolean lacksPosition() {
        return needsPosition && position == 0;
    }

    void setPosition(long applied) {
        position = applied;
    }

    /** Whether it has taken effect, and only waits for this replica to apply it. It is not sent then. */
    boolean isAnswered() {
        return isAnswered;
    }

    /** Notes that it has taken effect. Returns whether this replica will come to apply that copy. */
    boolean onAnswered() {
        isAnswered = isAnswered || !mayBeInSnapshot;
        return isAnswered;
    }

    void forgetAnswer() {
        isAnswered = false;
    }

    void onRestored() {
        forgetAnswer();
        mayBeInSnapshot = true;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    void setDeadline(long nanos) {
        deadlineNanos = nanos;
    }

    /** Whether it has timed out, or its caller has given up. It must not be sent from then on. */
    boolean isOver(long nowNanos) {
        return hasFailed || recipient.isDone() || nowNanos - deadlineNanos >= 0;
    }

    /** Completes the command with a final outcome. */
    void complete(Outcome outcome) {
        if (outcome.kind() == Outcome.Kind.SHED) {
            fail(SkippedSteps.SHED);
        } else if (key == null || outcome.kind() == Outcome.Kind.APPLIED) {
            recipient.complete(outcome.detail());
        } else {
            fail(key.errorOf(outcome.kind()));
        }
    }

    void fail(ConsensusError error) {
        fail(error.asException());
    }

    void fail(ConsensusException failure) {
        if (!hasFailed && !recipient.isDone()) {
            hasFailed = true;
            recipient.fail(failure);
        } else if (!hasFailed && observed != null) {
            // The caller has given up, and hears nothing that would end its call.
            observed.end(CallOutcome.TIMEOUT);
        }
    }

    void timeOut(Duration timeout, String reason) {
        fail(new ConsensusException(
                new ConsensusError.Timeout(timeout),
                new IllegalStateException(
                        isAnswered
                                ? "the command has taken effect, but this replica has not applied it yet"
                                : reason)));
    }

    /** Adds the position to the result, once this replica knows the history that names it. */
    private final class WithPosition implements Recipient<Bytes> {
        private final Recipient<Positioned<Bytes>> next;
        private final ReplicaPositions positions;

        WithPosition(Recipient<Positioned<Bytes>> next, ReplicaPositions positions) {
            this.next = next;
            this.positions = positions;
        }

        @Override
        public void complete(Bytes value) {
            positions.await(Position.START).thenAccept(history -> onHistory(history, value));
        }

        private void onHistory(ReadResult history, Bytes value) {
            if (history instanceof ReadResult.Refused refused) {
                next.fail(new ConsensusError.LeadershipLost(
                                "the command has taken effect, but this replica cannot name its position: "
                                        + refused.error().message())
                        .asException());
            } else {
                next.complete(new Positioned<>(value, positions.at(position)));
            }
        }

        @Override
        public void fail(Throwable failure) {
            next.fail(failure);
        }

        @Override
        public boolean isDone() {
            return next.isDone();
        }
    }
}
