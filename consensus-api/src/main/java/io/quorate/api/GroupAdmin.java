package io.quorate.api;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The operations on a running group, as {@code quorate cluster} has them. They work at any replica: it forwards to the
 * leader what only a leader can do, and retries through elections.
 *
 * <p>No method blocks. A stage fails with a {@link ConsensusException}. After {@link ConsensusError.Timeout} or
 * {@link ConsensusError.LeadershipLost} the operation may have taken effect. Each can be repeated then, and does
 * nothing if the group is already as it should be.
 *
 * <p>Applications do not implement this interface; later releases may add methods.
 */
public interface GroupAdmin {

    /** How long {@link #add}, {@link #promote} and {@link #replace} wait for a node to catch up or fetch more feed. */
    Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(10);

    /**
     * How long {@link #snapshot} and {@link #backup} wait for work that shows no {@linkplain #progress progress}. It is
     * long, since a step such as {@link StateMachine#prepareSnapshot} may work without showing any. They then fail with
     * {@link ConsensusError.Timeout}, whose cause names the node and the step.
     */
    Duration STANDSTILL_TIMEOUT = Duration.ofHours(1);

    /** The members, as the leader has them. */
    CompletionStage<Membership> members();

    /**
     * Adds a member. It joins as a learner, so the group needs no more nodes for a majority than before. A voter is
     * then {@linkplain #promote promoted}.
     *
     * <p>Start the new replica before or after this call, with an empty folder, and with a list that has the present
     * members and itself.
     */
    CompletionStage<Membership> add(Member member);

    /**
     * Makes a learner a voter, once it has caught up. If it has not within {@link #CATCH_UP_TIMEOUT}, or the stage's
     * future is cancelled, it stays a learner.
     */
    CompletionStage<Membership> promote(NodeId node);

    /** Makes a voter a learner, unless too few of the other voters are up. */
    CompletionStage<Membership> demote(NodeId node);

    /** Removes a member, unless too few of the other voters are up. Stop its replica afterwards. */
    CompletionStage<Membership> remove(NodeId node);

    /**
     * Replaces a member that has lost its data, under the same ID and address. Its replica must be stopped. The member
     * is demoted; start it then. If its folder is empty, known to be an older copy, or damaged beyond repair, it
     * deletes the files there, fetches a snapshot from the leader, and is {@linkplain #promote promoted}, also if it
     * was a learner: one that is to stay a learner needs only the start. A {@link ReplicaNode} cannot be replaced in
     * this way: call {@link ReplicaNode#replace} on a node with a new ID.
     */
    CompletionStage<Membership> replace(NodeId node);

    /** Lets another voter lead: the one with the longest log. */
    CompletionStage<Void> transferLeadership();

    /** Lets the given voter lead. */
    CompletionStage<Void> transferLeadership(NodeId target);

    /**
     * Makes this replica take a snapshot with all that it has applied, and completes with its position. A call joins
     * the snapshot that is being taken. If that one is too old, all such calls share one more.
     */
    CompletionStage<Long> snapshot();

    /**
     * Compares the states of all members now, at one position, also while commands are applied. Replicas do the same by
     * themselves from time to time, with the same effects: a difference becomes a {@link Concern} at each, and one that
     * has {@linkplain StateComparison.Verdict#DIVERGED diverged} stops. It needs no leader. A call joins a running
     * comparison, as in {@link #snapshot}.
     *
     * <p>It waits for members that show {@linkplain #progress progress} with reading their state, and leaves out one
     * that shows none for ten minutes. Once a member is done, that limit is 3 s and four times what that member has
     * needed. A member that is still catching up counts as showing none.
     */
    CompletionStage<StateComparison> digest();

    /**
     * Saves the group's state in a new file, and completes with its position. It has every command that was
     * acknowledged before this call, with the idempotency keys and the timers. The file appears when it is complete.
     * This replica takes a snapshot for it, and the group goes on.
     *
     * <p>A call for a file that is being saved joins that backup, and fails with {@link ConsensusError.Invalid} if the
     * file lacks a command that was acknowledged before the call. A caller who gives up does not stop the backup.
     *
     * <p>{@code quorate cluster restore}, or {@code Backups} in {@code consensus-runtime}, begins a new group with it.
     */
    CompletionStage<Long> backup(Path file);

    /**
     * As {@link #backup}, but needs no leader: it saves what this replica has applied, which may lack acknowledged
     * commands.
     */
    CompletionStage<Long> backupLocal(Path file);

    /**
     * The snapshot, the digest and the requested backups on which this replica works at present. For scheduled backups,
     * see {@link #backupStatus}.
     */
    default List<OperationProgress> progress() {
        return List.of();
    }

    /** The commands that this replica could not apply, and what has become of them. Never blocks. */
    default FailedCommands failedCommands() {
        return FailedCommands.NONE;
    }

    /**
     * Rejects the command or timer at which this replica {@linkplain FailedCommands#pending waits}, without the members
     * that do not answer, and although members may have applied it before they restarted. A majority of the voters must
     * have failed at it. It needs no leader.
     *
     * <p><b>This may lose an acknowledged command.</b> If it has succeeded at a member, its caller may have got a
     * result, and readers may have seen its effect. Such a member stops when it returns, and must be
     * {@linkplain #replace replaced}.
     *
     * <p>The stage fails with {@link ConsensusError.Invalid} if this replica does not wait at that position, or too few
     * members answer. It succeeds if the command is rejected already.
     */
    CompletionStage<Void> rejectCommand(long position);

    /** Empty unless the replica has {@linkplain ReplicaBuilder#backups scheduled backups}. */
    Optional<BackupStatus> backupStatus();

    /** The reach and the readers of this replica's feed; empty without a {@link FeedSource}. Never blocks. */
    default Optional<FeedStatus> feedStatus() {
        return Optional.empty();
    }

    /**
     * Changes the engine of the running group. All members must be up, and have that engine on their class paths.
     * Commands and reads wait for a moment.
     *
     * @param settings settings of the new engine for all members, such as quorums
     */
    CompletionStage<Void> changeEngine(String engine, Map<String, String> settings);
}
