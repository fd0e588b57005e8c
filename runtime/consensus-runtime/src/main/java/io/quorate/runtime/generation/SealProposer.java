package io.quorate.runtime.generation;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.ProposalResult;
import io.quorate.runtime.generation.GenerationMachine.Closing;
import io.quorate.support.SavedCounter;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the {@link Seal} commands that complete or cancel a change of engine after {@link Seal.Close}, and the no-op
 * {@link Seal.Blank}. They go to one generation's engine, one at a time. Used on the loop lane.
 */
final class SealProposer {

    /**
     * How long a follower waits, after {@link Seal.Close}, for the leader to complete or cancel the change of engine,
     * before it proposes {@link Seal.Open} or {@link Seal.Reopen} itself.
     */
    private static final long LEADER_TIMEOUT_NANOS = 1_000_000_000L;

    private final RunningGeneration running;
    private final Executor loop;
    private final Runnable onDecided;
    private boolean isProposing;
    private long waitingSinceNanos;

    /** @param onDecided runs on {@code loop} when a {@link Seal} command that this object proposed is decided */
    SealProposer(RunningGeneration running, Executor loop, Runnable onDecided) {
        this.running = running;
        this.loop = loop;
        this.onDecided = onDecided;
    }

    /** Starts the timeout after which a follower itself proposes {@link Seal.Open} or {@link Seal.Reopen}. */
    void onSealed(long nowNanos) {
        waitingSinceNanos = nowNanos;
    }

    /** Proposes {@link Seal.Open} or {@link Seal.Reopen} for a closed generation, if that is due. */
    void proposeEndingIfDue(long nowNanos) {
        Closing closing = running.machine().closing();
        if (closing == null || running.machine().isOver() || isProposing) {
            return;
        }
        EngineStatus status = running.status();
        // The status has the generation's final membership only once it shows Seal.Close as decided
        // and applied.
        if (Math.min(status.decided(), status.applied()) < closing.position() || areMembersChanging()) {
            // An idle engine may be slow to refresh its status, so give it a no-op to decide.
            proposeBlankIfIdle();
        } else if (status.leading() || nowNanos - waitingSinceNanos > LEADER_TIMEOUT_NANOS) {
            waitingSinceNanos = nowNanos;
            propose(ending(closing, status));
        }
    }

    /**
     * Whether the engine shows a membership that is not decided yet, by its version, which is a position. The old
     * engine would complete that change after {@link Seal.Open}, and then stop serving members that the next generation
     * needs, before they have learned of it.
     */
    private boolean areMembersChanging() {
        EngineStatus own = running.engine().status();
        return own.decided() < own.membership().version();
    }

    /**
     * Chooses the command that follows {@link Seal.Close}: {@link Seal.Open} with the final members, or
     * {@link Seal.Reopen} if a node has joined since the members were asked whether they can change their engine. A
     * restored generation ends with {@link Seal.Resume}.
     */
    private Seal ending(Closing closing, EngineStatus status) {
        Seal.Open open = new Seal.Open(
                closing.position(),
                status.membership().members(),
                status.membership().version() + 1,
                status.epoch());
        if (running.generation().isRestored()) {
            SavedCounter positions = new SavedCounter(status.decided(), 0);
            return new Seal.Resume(open, positions.resumeAt(System.currentTimeMillis()));
        }
        for (Member member : status.membership().members()) {
            if (!closing.order().asked().contains(member.id())) {
                return new Seal.Reopen(closing.position(), "node " + member.id() + " has become a member meanwhile");
            }
        }
        return open;
    }

    /** Like {@link #proposeBlank}, unless a {@link Seal} command is already being proposed. */
    void proposeBlankIfIdle() {
        if (!isProposing) {
            proposeBlank();
        }
    }

    /** Makes the group decide one more position, if this node is the leader. */
    void proposeBlank() {
        if (running.engine().status().leading()) {
            propose(new Seal.Blank());
        }
    }

    private void propose(Seal seal) {
        isProposing = true;
        running.engine().propose(seal.encode()).whenComplete((result, failure) -> loop.execute(() -> onResult(result)));
    }

    private void onResult(@Nullable ProposalResult result) {
        isProposing = false;
        if (result instanceof ProposalResult.Decided) {
            onDecided.run();
        }
    }
}
