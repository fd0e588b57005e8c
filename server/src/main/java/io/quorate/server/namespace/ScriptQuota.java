package io.quorate.server.namespace;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvException;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.state.BoundedCall;
import io.quorate.server.kv.CallBound;
import io.quorate.server.kv.QuotaFullException;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Keeps scripts within a namespace's quota. What a script adds is known only when it is applied, so the leader gives
 * each call a share of the room, as a {@link BoundedCall}. A call that needs more is proposed again with that much, or
 * refused. While a node cannot take such calls, scripts are refused once the quota is overrun. Thread-safe.
 *
 * <p>Invariant: the shares of the calls under way never add up to more than the room.
 */
final class ScriptQuota implements CallBound {

    /** Small scripts cross the quota like other writes, so that the namespace counts as full. */
    static final long SLACK_BYTES = 64 << 10;

    /** What scripts that clean up may add above the quota, beyond what has been freed. */
    static final long CLEAN_UP_BYTES = 256 << 10;

    /** A first attempt gets this fraction of the room that is left. */
    private static final int SHARES = 8;

    private static final int ATTEMPTS_MAX = 3;

    /** What it needs to know of its replica. No method blocks. */
    interface Room {

        /** Whether there is a quota, and the call may run a script. */
        boolean mustBound(KvCommand.Run call);

        /** Whether the call may be proposed as a {@link BoundedCall}. */
        boolean canBound(KvCommand.Run call);

        /** Whether the data have gone on growing far above the quota. */
        boolean isOverrun();

        /** The quota less the size of the data, with all commands that have been applied. */
        long bytes();

        /** Whether the leader proposes only the commands that seem to free space. */
        boolean takesOnlyDeletions();

        /** The beginning of the error for a refused write. */
        String subject();
    }

    private final Room room;
    private final long callBytesMax;

    private long reservedBytes;
    private long cleanUpBytes = CLEAN_UP_BYTES;

    /** The most room that a script has found since the namespace takes only deletions. */
    private OptionalLong bestRoom = OptionalLong.empty();

    /** @param callBytesMax no call changes more than this */
    ScriptQuota(Room room, long callBytesMax) {
        this.room = room;
        this.callBytesMax = callBytesMax;
    }

    @Override
    public CompletionStage<KvOutcome.Replied> pass(
            KvCommand.Run call, Function<KvCommand.Run, CompletionStage<KvOutcome.Replied>> proposal) {
        if (!room.mustBound(call)) {
            return proposal.apply(call);
        }
        if (room.canBound(call)) {
            return attempt(call, proposal, reserveShare(), 1);
        }
        return room.isOverrun()
                ? CompletableFuture.failedStage(
                        refusal(
                                ", and has gone on growing, so it runs no scripts; delete keys with other commands, or raise the quota"))
                : proposal.apply(call);
    }

    private CompletionStage<KvOutcome.Replied> attempt(
            KvCommand.Run call,
            Function<KvCommand.Run, CompletionStage<KvOutcome.Replied>> proposal,
            long share,
            int number) {
        return CompletableFuture.completedFuture(share < callBytesMax ? new BoundedCall(call, share).encode() : call)
                .thenCompose(proposal)
                .whenComplete((reply, failure) -> release(share))
                .exceptionallyCompose(failure -> {
                    OptionalLong needed = neededBytes(failure);
                    if (needed.isEmpty()) {
                        return CompletableFuture.failedStage(failure);
                    }
                    OptionalLong more = number < ATTEMPTS_MAX ? reserve(needed.getAsLong()) : OptionalLong.empty();
                    return more.isPresent()
                            ? attempt(call, proposal, more.getAsLong(), number + 1)
                            : CompletableFuture.failedStage(refusal(needed.getAsLong()));
                });
    }

    private static OptionalLong neededBytes(Throwable failure) {
        return FutureFailure.of(failure) instanceof KvException rejected
                ? BoundedCall.neededBytes(rejected.error())
                : OptionalLong.empty();
    }

    private long freeBytes() {
        return Math.max(0, room.bytes() - reservedBytes + SLACK_BYTES);
    }

    private synchronized long reserveShare() {
        if (!room.takesOnlyDeletions()) {
            cleanUpBytes = CLEAN_UP_BYTES;
            bestRoom = OptionalLong.empty();
        }
        long free = freeBytes();
        long share = free / 2 >= callBytesMax ? callBytesMax : free / SHARES;
        reservedBytes += share;
        return share;
    }

    /** Adds a margin, since the script may find other data at its next attempt. */
    private synchronized OptionalLong reserve(long needed) {
        long wanted = needed + needed / SHARES;
        long share = Math.min(wanted, freeBytes());
        if (share < needed && room.takesOnlyDeletions() && spendOnCleanUp(wanted)) {
            share = wanted;
        }
        if (share < needed) {
            return OptionalLong.empty();
        }
        reservedBytes += share;
        return OptionalLong.of(share);
    }

    /** Only a new low of the size counts as freed, so that no cycle of writes earns anything. */
    private boolean spendOnCleanUp(long bytes) {
        long now = room.bytes();
        long best = bestRoom.orElse(now);
        cleanUpBytes = Math.min(CLEAN_UP_BYTES, cleanUpBytes + Math.max(0, now - best));
        bestRoom = OptionalLong.of(Math.max(best, now));
        boolean fits = bytes <= cleanUpBytes;
        cleanUpBytes -= fits ? bytes : 0;
        return fits;
    }

    private synchronized void release(long share) {
        reservedBytes -= share;
    }

    private ConsensusException refusal(long needed) {
        return refusal(
                " for the %d bytes that this script or command would add, so it has changed nothing; add less at once, delete keys, or raise the quota"
                        .formatted(needed));
    }

    private ConsensusException refusal(String rest) {
        return new ConsensusException(new ConsensusError.DiskFull(room.subject() + rest), new QuotaFullException());
    }
}
