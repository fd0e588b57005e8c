package io.quorate.runtime;

import io.quorate.api.Bytes;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.SnapshotInfo;
import java.util.List;

/**
 * One event to which a core reacts.
 *
 * @param <M> the core's messages
 */
public sealed interface Input<M> {

    /** Calls the handler's method for this kind of input. */
    void dispatch(Handler<M> handler, Effects<M> effects);

    /** One unit of time has passed. A core measures all durations in ticks. */
    record Tick<M>() implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onTick(effects);
        }
    }

    /** A message has arrived. It may be stale, duplicated or out of order, but it is never forged. */
    record Received<M>(NodeId from, M message) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onReceived(from, message, effects);
        }
    }

    /**
     * A client proposes {@code command}. The core responds with {@link Effects#assign} or {@link Effects#refuse}, in
     * this step or a later one.
     *
     * @param id unique among all requests since the replica started
     */
    record Proposed<M>(long id, Bytes command) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onProposed(id, command, effects);
        }
    }

    /**
     * A client requests a read. The core responds with {@link Effects#releaseRead} or {@link Effects#refuse}, in this
     * step or a later one.
     *
     * @param id unique among all requests since the replica started
     */
    record ReadRequested<M>(long id, ReadMode mode) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onReadRequested(id, mode, effects);
        }
    }

    /** Everything appended up to {@code lsn} is durable. */
    record Durable<M>(long lsn) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onDurable(lsn, effects);
        }
    }

    /** The state machine contains everything decided up to {@code position}. */
    record Applied<M>(long position) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onApplied(position, effects);
        }
    }

    /**
     * The state machine has stopped making progress, or makes progress again. While it is stalled, a core should
     * neither seek nor accept leadership; the host requests the transfer of a leadership that it has.
     */
    record ApplyStalled<M>(boolean isStalled) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onApplyStalled(isStalled, effects);
        }
    }

    /**
     * The longest round trip to a voter has changed; it is 0 until the first such input. A core lengthens its timeouts
     * by it, and must be safe with any value.
     */
    record RoundTrip<M>(int ticks) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onRoundTrip(ticks, effects);
        }
    }

    /**
     * The round trip to one member, which may be a learner, has changed; it is 0 until the first such input, and a
     * second if the transport measures none. A core takes it as an upper bound when it sizes what it sends ahead, and
     * must be safe with any value.
     */
    record PeerRoundTrip<M>(NodeId peer, int ticks) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onPeerRoundTrip(peer, ticks, effects);
        }
    }

    /**
     * A peer is running in this node's epoch, although its messages are late, as behind a large one. If this node
     * leads, the peer is one of its members; otherwise the peer is the leader. It may postpone an election or a
     * step-down, but confirms no read, lease or state. Only a core with {@link ProtocolCore#electionTicks} gets it.
     */
    record PeerAlive<M>(NodeId peer) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onPeerAlive(peer, effects);
        }
    }

    /**
     * The connections to the leader have closed, and cannot be reopened. A core should forget its leader, so that it
     * supports another. This may be wrong, so it must keep its lease promise.
     */
    record LeaderDown<M>() implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onLeaderDown(effects);
        }
    }

    /**
     * After {@link LeaderDown}, it is this node's turn to seek leadership without waiting for its timeout. A core that
     * does so must first check, without a new epoch, that a quorum has lost the leader too.
     *
     * @param round how many turns it has had since a voter last lost the leader
     */
    record Campaign<M>(int round) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onCampaign(round, effects);
        }
    }

    /** The result of {@link Effects#load}: consecutive records, at least one, but possibly fewer than requested. */
    record Loaded<M>(long firstLsn, List<Bytes> records) implements Input<M> {
        public Loaded {
            records = List.copyOf(records);
        }

        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onLoaded(firstLsn, records, effects);
        }
    }

    /** A snapshot of this node's own state is durable, so the core may release the log up to its position. */
    record SnapshotTaken<M>(SnapshotInfo snapshot) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onSnapshotTaken(snapshot, effects);
        }
    }

    /**
     * A peer offers a snapshot; {@code message} is what its core passed to {@link Effects#sendSnapshot}. The offer is
     * declined unless the core calls {@link Effects#acceptSnapshot}.
     */
    record SnapshotOffered<M>(NodeId from, M message, SnapshotInfo snapshot) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onSnapshotOffered(from, message, snapshot, effects);
        }
    }

    /**
     * A peer's snapshot has replaced this node's state and snapshot. Everything up to its position is now decided,
     * applied and durable.
     */
    record SnapshotInstalled<M>(NodeId from, SnapshotInfo snapshot) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onSnapshotInstalled(from, snapshot, effects);
        }
    }

    /** The transfer of a snapshot to {@code to} has completed or was aborted. */
    record SnapshotSent<M>(NodeId to, SnapshotInfo snapshot, boolean complete) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onSnapshotSent(to, snapshot, complete, effects);
        }
    }

    /**
     * An operator requests a membership change. The core responds with {@link Effects#complete} or
     * {@link Effects#refuse}, in this step or a later one.
     */
    record MembershipRequested<M>(long id, MembershipChange change) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onMembershipRequested(id, change, effects);
        }
    }

    /**
     * An operator requests a transfer of leadership to {@code target}. The core responds with {@link Effects#complete}
     * or {@link Effects#refuse}, in this step or a later one.
     */
    record TransferRequested<M>(long id, NodeId target) implements Input<M> {
        @Override
        public void dispatch(Handler<M> handler, Effects<M> effects) {
            handler.onTransferRequested(id, target, effects);
        }
    }

    /** One method for each kind of input, so the compiler finds a core that forgets one. */
    interface Handler<M> {
        void onTick(Effects<M> effects);

        void onReceived(NodeId from, M message, Effects<M> effects);

        void onProposed(long id, Bytes command, Effects<M> effects);

        void onReadRequested(long id, ReadMode mode, Effects<M> effects);

        void onDurable(long lsn, Effects<M> effects);

        void onApplied(long position, Effects<M> effects);

        /** Ignoring this input is safe, so a core need not handle it. */
        default void onApplyStalled(boolean isStalled, Effects<M> effects) {}

        /** Ignoring this input is safe. */
        default void onRoundTrip(int ticks, Effects<M> effects) {}

        /** Ignoring this input is safe. */
        default void onPeerRoundTrip(NodeId peer, int ticks, Effects<M> effects) {}

        /** Ignoring this input is safe. */
        default void onPeerAlive(NodeId peer, Effects<M> effects) {}

        /** Ignoring this input is safe. */
        default void onLeaderDown(Effects<M> effects) {}

        /** Ignoring this input is safe. */
        default void onCampaign(int round, Effects<M> effects) {}

        void onLoaded(long firstLsn, List<Bytes> records, Effects<M> effects);

        void onSnapshotTaken(SnapshotInfo snapshot, Effects<M> effects);

        void onSnapshotOffered(NodeId from, M message, SnapshotInfo snapshot, Effects<M> effects);

        void onSnapshotInstalled(NodeId from, SnapshotInfo snapshot, Effects<M> effects);

        void onSnapshotSent(NodeId to, SnapshotInfo snapshot, boolean complete, Effects<M> effects);

        void onMembershipRequested(long id, MembershipChange change, Effects<M> effects);

        void onTransferRequested(long id, NodeId target, Effects<M> effects);
    }
}
