package io.quorate.raft.core;

import io.quorate.api.Bytes;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.Effects;
import java.util.List;
import java.util.Optional;

/**
 * The current role of a node: follower, candidate or leader. {@link Receiver} compares a message's term with the node's
 * term before the role gets the message.
 */
sealed interface Role permits Follower, Candidate, Leader {

    String name();

    Optional<NodeId> leader();

    void onTick(Effects<RaftMessage> effects);

    /**
     * How many of the next ticks do nothing if no other input arrives, so that the host may delay them; zero or
     * negative if none.
     */
    default long quietTicks() {
        return 0;
    }

    /** Whether the next tick repeats a round for reads that left peers out. */
    default boolean isNextTickUrgent() {
        return false;
    }

    /** Whether requests or entries are in flight. */
    default boolean hasWork() {
        return false;
    }

    /** See {@link io.quorate.runtime.ProtocolCore#maySkipTicks}, for a role without work. */
    default boolean maySkipTicks() {
        return false;
    }

    default void onTicksSkipped(long count) {}

    void onProposed(long id, Bytes command, Effects<RaftMessage> effects);

    void onReadRequested(long id, ReadMode mode, Effects<RaftMessage> effects);

    void onMembershipRequested(long id, MembershipChange change, Effects<RaftMessage> effects);

    void onTransferRequested(long id, NodeId target, Effects<RaftMessage> effects);

    /** Whether this node leads, or is in contact with a leader. It then rejects pre-votes. */
    boolean hasLiveLeader();

    /** The ticks since the last contact with the leader or, on the leader, with a majority of the voters. */
    long silentTicks();

    /** See {@link io.quorate.runtime.Input.PeerAlive}. */
    void onPeerAlive(NodeId peer, Effects<RaftMessage> effects);

    /** Called when more of this node's log has become durable. */
    default void onDurable(Effects<RaftMessage> effects) {}

    /** Called when the commit index has advanced from {@code before}. */
    default void onCommitted(long before, Effects<RaftMessage> effects) {}

    default void onPreVoteReply(NodeId from, RaftMessage.PreVoteReply reply, Effects<RaftMessage> effects) {}

    default void onRequestVoteReply(NodeId from, RaftMessage.RequestVoteReply reply, Effects<RaftMessage> effects) {}

    default void onAppendEntriesReply(
            NodeId from, RaftMessage.AppendEntriesReply reply, Effects<RaftMessage> effects) {}

    default void onReadIndexReply(NodeId from, RaftMessage.ReadIndexReply reply, Effects<RaftMessage> effects) {}

    default void onLoaded(Loads.Load load, List<Entry> entries, Effects<RaftMessage> effects) {}

    default void onSnapshotSent(NodeId to, SnapshotInfo snapshot, boolean complete, Effects<RaftMessage> effects) {}

    /** The lowest index of an entry that another node may need soon, and that should stay cached. */
    default long wantedFrom() {
        return Long.MAX_VALUE;
    }

    default void batchEnded(Effects<RaftMessage> effects) {}

    /** Called when the role ends. It must complete every request that still waits. */
    default void end(Effects<RaftMessage> effects) {}

    default void checkInvariants() {}
}
