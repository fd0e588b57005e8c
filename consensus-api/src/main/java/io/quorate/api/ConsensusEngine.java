package io.quorate.api;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One replica of a group: it accepts proposals, agrees with its peers on their order, and applies them.
 *
 * <p>Lifecycle: created, {@link #start started} once, {@link #close closed} once. Every method can be called by any
 * thread at any time; before the start and after the close, requests are refused with {@link ConsensusError.Closed}.
 *
 * <p>No method except {@link #start} and {@link #close} blocks. Stages complete on a thread of the engine, its storage
 * or its transport: functions chained to them must not block, and must hand longer work to other threads.
 */
public interface ConsensusEngine extends AutoCloseable {

    /** The name of the provider that created this engine. */
    String name();

    /** The capabilities of this engine with its current settings. */
    Set<Capability> capabilities();

    /**
     * Recovers from storage, and starts to participate in the group. When this method returns, the engine has recovered
     * all durable data, is applying known decisions, and responds to messages. It may not know a leader yet.
     *
     * @throws ConsensusException with {@link ConsensusError.Corrupt}, {@link ConsensusError.StorageFailed} or
     *     {@link ConsensusError.Mismatch} if the storage cannot be used; nothing has been changed then, and the engine
     *     stays unusable
     */
    void start();

    /**
     * Proposes {@code command}, to be decided and applied.
     *
     * <p>The stage completes exactly once and never exceptionally, with one of the three outcomes of
     * {@link ProposalResult}, at the latest shortly after {@link EngineLimits#proposalTimeout}.
     * {@link ProposalResult.Decided} means that the decision has the durability that this engine guarantees, and that
     * this node's state machine has applied it. Losing leadership and closing complete every pending proposal.
     *
     * <p>Commands of one caller that are in flight together may be decided in any order.
     */
    CompletionStage<ProposalResult> propose(Bytes command);

    /**
     * Proposes each command as {@link #propose} does, and completes when all have an outcome. The commands are not
     * atomic: each has its own position and its own outcome. An engine overrides this method if it can admit and track
     * them together at a lower cost.
     *
     * @param commands must not change afterwards
     * @return the outcomes, in the order of the commands
     */
    default CompletionStage<List<ProposalResult>> proposeAll(List<Bytes> commands) {
        List<CompletableFuture<ProposalResult>> outcomes = commands.stream()
                .map(command -> propose(command).toCompletableFuture())
                .toList();
        return CompletableFuture.allOf(outcomes.toArray(CompletableFuture<?>[]::new))
                .thenApply(
                        done -> outcomes.stream().map(CompletableFuture::join).toList());
    }

    /**
     * Completes when this node's state machine is fresh enough for {@code mode}, or with a refusal. The caller then
     * reads the state machine itself.
     *
     * <p>The stage completes exactly once and never exceptionally. A read has no effect, so it can be retried after any
     * refusal.
     */
    CompletionStage<ReadResult> read(ReadMode mode);

    /**
     * Replaces the members. Completes when the new membership is decided and in effect.
     *
     * <p>Completes exceptionally with a {@link ConsensusException}: {@link ConsensusError.StaleMembership} or
     * {@link ConsensusError.NotLeader} if nothing has changed; {@link ConsensusError.LeadershipLost} or
     * {@link ConsensusError.Timeout} if the change may still take effect (check {@link #status}); or
     * {@link ConsensusError.Unsupported}.
     */
    CompletionStage<Membership> changeMembership(MembershipChange change);

    /**
     * Transfers leadership to a voter. Completes when this node learns that the target leads. Call it on the leader.
     *
     * <p>Completes exceptionally with a {@link ConsensusException}: {@link ConsensusError.NotLeader},
     * {@link ConsensusError.Timeout} (this node then continues to lead if it can), {@link ConsensusError.Invalid} if
     * the target does not vote, {@link ConsensusError.Unsupported}.
     */
    CompletionStage<Void> transferLeadership(NodeId target);

    /**
     * Transfers leadership to another voter, if this replica leads. Call it before {@link #close}, so that the others
     * need not wait for an election timeout.
     *
     * <p>The new leader is the reachable voter with the longest log. If the engine refuses that voter with
     * {@link ConsensusError.Invalid}, the voter with the next longest log is tried.
     *
     * <p>Completes when {@link #transferLeadership} to such a voter does, and never exceptionally. True means that
     * another node now leads. False means that the engine does not support transfers, that this node did not lead, that
     * no other voter was reachable, or that the transfer failed. This replica can be closed in either case.
     */
    default CompletionStage<Boolean> handOver() {
        return handOver(List.of());
    }

    /** As {@link #handOver()}, but skips the peers that {@code links} shows as disconnected. */
    default CompletionStage<Boolean> handOver(List<PeerLink> links) {
        return TransferBeforeClose.of(this, links);
    }

    /**
     * Makes this replica start an election at once, instead of waiting for its election timeout. Call it on one replica
     * after the first start of a group that has never had a leader. This is only a hint: another replica may win, and
     * an engine may ignore it.
     */
    default void campaign() {}

    /**
     * Takes a snapshot of the state machine, so that the log can be compacted. Completes with the snapshot's position
     * when it is durable. If a snapshot is already in progress, the call completes with that snapshot's result.
     *
     * <p>Completes exceptionally with a {@link ConsensusException}: {@link ConsensusError.StorageFailed}, also if the
     * state machine throws; {@link ConsensusError.DiskFull}; {@link ConsensusError.Unsupported}.
     */
    CompletionStage<Long> snapshot();

    /**
     * The status of this replica: a consistent view that is at most a few milliseconds old. It must not wait for a
     * command that is being applied: its caller may hold a lock of the state.
     */
    EngineStatus status();

    /** The quorum rule in effect, in the notation of {@code QuorumRule}; empty if unknown. */
    default String quorum() {
        return "";
    }

    /**
     * A sentence for operators that explains why this node is not leading, deciding or applying, or that it is healthy.
     */
    String explain();

    /**
     * Counters for metrics, by name, since this replica's start. Names are lower-case words joined by underscores, and
     * do not change while the engine runs. Values only grow, and are not read atomically together.
     */
    default SortedMap<String, Long> counters() {
        return Collections.emptySortedMap();
    }

    /**
     * Adds a listener. It receives all later events in order, on a thread of the engine, and must not block. Its
     * exceptions are logged and ignored.
     */
    void addListener(EngineListener listener);

    /**
     * Stops the replica for an error that another part of the node has found. Quorate's engines then report it as a
     * failure of their own; by default, the engine is closed.
     */
    default void stopFor(ConsensusError error) {
        close();
    }

    /**
     * Stops the engine, within 10 s. Pending proposals end as {@link ProposalResult.Refused} or
     * {@link ProposalResult.Unknown}, depending on whether they may still take effect. When it returns, no thread of
     * the engine runs and nothing is applied any more. Does nothing the second time.
     *
     * <p>A call of the state machine that does not return in time, or that has called this method, cannot be stopped.
     * But a {@link TypedStateMachine} or a {@link DurableStateMachine} gets no further command of its batch, and must
     * not be used again. Until the call returns, {@link #start} refuses another engine on the same storage with
     * {@link ConsensusError.Invalid}.
     */
    @Override
    void close();
}
