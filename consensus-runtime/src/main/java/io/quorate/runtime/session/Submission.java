package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadResult;
import io.quorate.api.ReplicaRuntime;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A submitted command that has no result yet. The {@link Submitter}'s lock guards its timers. */
final class Submission {

    private final SessionCommand.@Nullable Key key;
    private final Bytes command;
    private final int requiredVersion;
    private final CompletableFuture<Bytes> result = new CompletableFuture<>();
    private long deadlineNanos;
    private RetryTimer retry = RetryTimer.UNSENT;
    private volatile boolean isHeld;
    private boolean needsPosition;

    /** Where this replica has first applied a copy with a result; 0 until then. */
    private volatile long position;

    private boolean isAnswered;

    /** Whether a snapshot has replaced this replica's state since the last attempt. */
    private boolean mayBeInSnapshot;

    Submission(SessionCommand.@Nullable Key key, Bytes command, int requiredVersion) {
        this.requiredVersion = requiredVersion;
        this.key = key;
        this.command = command;
    }

    /** A command that is never sent. */
    static Submission refused(ConsensusException why) {
        Submission refused = new Submission(null, Bytes.EMPTY, 0);
        refused.result.completeExceptionally(why);
        return refused;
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

    CompletableFuture<Bytes> result() {
        return result;
    }

    /** The {@link #result} of a command that {@linkplain #requirePosition needs its position}. */
    CompletableFuture<Positioned<Bytes>> resultWithPosition(ReplicaRuntime.Positions positions) {
        CompletableFuture<Positioned<Bytes>> positioned = new CompletableFuture<>();
        result.whenComplete(
                (value, failure) -> {
                    if (failure != null) {
                        positioned.completeExceptionally(failure);
                        return;
                    }
                    positions
                            .await(Position.START)
                            .thenAccept(
                                    history -> {
                                        if (history instanceof ReadResult.Refused refused) {
                                            positioned.completeExceptionally(
                                                    new ConsensusError.LeadershipLost(
                                                                    "the command has taken effect, but this replica cannot name its position: "
                                                                            + refused.error()
                                                                                    .message())
                                                            .asException());
                                        } else {
                                            positioned.complete(
                                                    new Positioned<>(
                                                            value, positions.at(position)));
                                        }
                                    });
                });
        positioned.whenComplete((value, failure) -> result.cancel(false));
        return positioned;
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

    /** Whether it waits for a {@link VersionCheck}. It keeps its place in the order meanwhile. */
    boolean isHeld() {
        return isHeld;
    }

    void setHeld(boolean held) {
        isHeld = held;
    }

    /** Makes the command wait until this replica has applied it. Call it before it is submitted. */
    void requirePosition() {
        needsPosition = true;
    }

    boolean lacksPosition() {
        return needsPosition && position == 0;
    }

    long position() {
        return position;
    }

    void setPosition(long applied) {
        position = applied;
    }

    /**
     * Whether it has taken effect, and only waits for this replica to apply it. It is not sent
     * then.
     */
    boolean isAnswered() {
        return isAnswered;
    }

    /**
     * Notes that it has taken effect. Returns whether this replica will come to apply that copy.
     */
    boolean onAnswered() {
        isAnswered = isAnswered || !mayBeInSnapshot;
        return isAnswered;
    }

    void onRestored() {
        isAnswered = false;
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
        return result.isDone() || nowNanos - deadlineNanos >= 0;
    }

    /** Completes the command with a final outcome. */
    void complete(Outcome outcome) {
        if (key == null || outcome.kind() == Outcome.Kind.APPLIED) {
            result.complete(outcome.detail());
        } else {
            fail(key.errorOf(outcome.kind()));
        }
    }

    void fail(ConsensusError error) {
        result.completeExceptionally(error.asException());
    }

    void timeOut(Duration timeout, String reason) {
        result.completeExceptionally(
                new ConsensusException(
                        new ConsensusError.Timeout(timeout),
                        new IllegalStateException(
                                isAnswered
                                        ? "the command has taken effect, but this replica has not applied it yet"
                                        : reason)));
    }
}
