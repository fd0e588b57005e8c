package io.quorate.paxos.core;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.EarlyCommit;
import java.util.List;

/** The messages between nodes. Each may arrive late, twice, out of order, or never. */
public sealed interface PaxosMessage {

    void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects);

    /**
     * Checks whether the receiver would promise this ballot, like Raft's pre-vote. Changes no state.
     *
     * @param era the version of the newest configuration that the sender knows to be decided
     */
    record Probe(long ballot, long era) implements PaxosMessage {
        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onProbe(from, this, effects);
        }
    }

    /**
     * The reply to a {@link Probe}: whether the sender would promise that ballot.
     *
     * @param ballot the ballot of the probe
     * @param promised the ballot that the sender has promised
     * @param decided the sender's decided position
     */
    record ProbeReply(long ballot, boolean granted, long promised, long decided) implements PaxosMessage {
        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onProbeReply(from, this, effects);
        }
    }

    /**
     * Phase 1a: requests a promise to accept nothing below {@code ballot}, and a report of all slots from {@code from}
     * on.
     *
     * @param released the ballot of a leader that is transferring leadership to the sender, which releases the voters
     *     from their lease promise to that leader; otherwise {@link Ballot#NONE}
     */
    record Prepare(long ballot, long from, long released) implements PaxosMessage {
        public Prepare(long ballot, long from) {
            this(ballot, from, Ballot.NONE);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onPrepare(from, this, effects);
        }
    }

    /**
     * Phase 1b: the promise, with reports of the values that the sender has accepted in the slots from {@code from} up
     * to but excluding {@code next}. It omits the slots that the sender knows to be decided.
     *
     * @param next the first slot of the next part of the report; 0 if the report is complete
     * @param decided the sender has the chosen values of all slots up to this one
     * @param version the version of the configuration that governs the slot after {@code decided}
     * @param configuration that configuration, encoded; empty for the group's initial one
     */
    record Promise(
            long ballot, long from, long next, long decided, long version, Bytes configuration, List<Report> reports)
            implements PaxosMessage {
        public Promise {
            reports = List.copyOf(reports);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onPromise(from, this, effects);
        }
    }

    /** The state of a slot on an acceptor, without the value. */
    record Report(long slot, long ballot, long era, long digest, boolean chosen) {}

    /** Rejects {@code ballot}, because the sender has promised the higher ballot {@code promised}. */
    record Nack(long ballot, long promised) implements PaxosMessage {
        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onNack(from, this, effects);
        }
    }

    /** The candidate of {@code ballot} requests values that the receiver has reported in its {@link Promise}. */
    record Fetch(long ballot, List<Wanted> wanted) implements PaxosMessage {
        public Fetch {
            wanted = List.copyOf(wanted);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onFetch(from, this, effects);
        }
    }

    /** Identifies an accepted value by slot and ballot. */
    record Wanted(long slot, long ballot) {}

    /** The reply to {@link Fetch}. */
    record Values(long ballot, List<Item> items) implements PaxosMessage {
        public Values {
            items = List.copyOf(items);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onValues(from, this, effects);
        }

        @Override
        public String toString() {
            return "Values[" + Ballot.text(ballot) + ", " + Item.slots(items) + "]";
        }
    }

    /**
     * Phase 2a: proposes the values in {@code ballot}; without values it is a heartbeat. It also announces that this
     * leader's proposals above {@code base} and up to {@code committed} are chosen.
     *
     * @param seq the message's sequence number, which the reply repeats
     * @param early the proposals beyond {@code committed} that are chosen once the receiver has durably accepted them
     */
    record Accept(long ballot, long seq, long base, long committed, List<Item> items, EarlyCommit early)
            implements PaxosMessage {
        public Accept {
            items = List.copyOf(items);
        }

        public Accept(long ballot, long seq, long base, long committed, List<Item> items) {
            this(ballot, seq, base, committed, items, EarlyCommit.NONE);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onAccept(from, this, effects);
        }

        @Override
        public String toString() {
            return "Accept["
                    + Ballot.text(ballot)
                    + ", seq "
                    + seq
                    + ", chosen "
                    + (base + 1)
                    + " to "
                    + committed + (early.position() == 0 ? "" : ", early to " + early.position()) + ", "
                    + Item.slots(items)
                    + "]";
        }
    }

    /**
     * Phase 2b: confirms that the sender has durably accepted the slots in {@code ranges} in {@code ballot}. It implies
     * nothing about other slots.
     *
     * @param seq the sequence number of the {@link Accept} that this replies to
     * @param decided the sender's decided position
     * @param promiseMillis how long from now the sender will not support another candidate; 0 without a lease promise
     * @param mayLead whether the sender would accept leadership now
     * @param boot the number that an {@link EarlyCommit} for the sender must name; 0 if it takes none
     */
    record Accepted(
            long ballot, long seq, List<Range> ranges, long decided, long promiseMillis, boolean mayLead, long boot)
            implements PaxosMessage {
        public Accepted {
            ranges = List.copyOf(ranges);
        }

        public Accepted(long ballot, long seq, List<Range> ranges, long decided) {
            this(ballot, seq, ranges, decided, 0, true, 0);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onAccepted(from, this, effects);
        }
    }

    /** The slots from {@code first} to {@code last}, both included. */
    record Range(long first, long last) {}

    /** Requests the chosen values of the slots from {@code first} to {@code last}. */
    record Learn(long first, long last) implements PaxosMessage {
        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onLearn(from, this, effects);
        }
    }

    /** Chosen values, with the sender's decided position. Usually the reply to {@link Learn}. */
    record Learned(List<Item> items, long decided) implements PaxosMessage {
        public Learned {
            items = List.copyOf(items);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onLearned(from, this, effects);
        }

        @Override
        public String toString() {
            return "Learned[" + Item.slots(items) + ", decided " + decided + "]";
        }
    }

    /** Accompanies the offer of a snapshot, with the sender's decided position. */
    record SnapshotNote(long decided) implements PaxosMessage {
        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            // Without its snapshot it means nothing, and a stray message must not stop the node.
        }
    }

    /**
     * The leader of {@code ballot} makes the receiver start phase 1 at once, for a leadership transfer.
     *
     * @param requested whether the transfer was requested, by an operator or because of a full disk; false if the
     *     protocol itself started it
     */
    record LeadNow(long ballot, boolean requested) implements PaxosMessage {
        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onLeadNow(from, this, effects);
        }
    }

    /** The leader of {@code ballot} offers leadership to any node with a priority above its own. */
    record PriorityQuery(long ballot, int priority) implements PaxosMessage {
        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onPriorityQuery(from, this, effects);
        }
    }

    /** The reply to {@link PriorityQuery}: the sender has this priority, and is ready to take over. */
    record PriorityReply(long ballot, int priority) implements PaxosMessage {
        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onPriorityReply(from, this, effects);
        }
    }

    /**
     * A follower's request for the read index: the position that it must apply before it serves a read.
     *
     * <p>A follower that is no accept quorum with its leader may ask the other voters too. Their refusals show their
     * promises.
     *
     * @param bootId a random number for the sender's current boot, which makes {@code id} unique across restarts
     * @param promised the ballot that the sender has promised; {@link Ballot#NONE} if it does not say
     * @param takesProvisional whether the sender can confirm a read index itself
     */
    record ReadIndex(long bootId, long id, long promised, boolean takesProvisional) implements PaxosMessage {
        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onReadIndex(from, this, effects);
        }
    }

    /**
     * The reply to {@link ReadIndex}.
     *
     * @param position the read index, which is confirmed and decided; -1 if the sender cannot provide one
     * @param promised without a position, the ballot that the sender has promised; {@link Ballot#NONE} if it does not
     *     say
     * @param provisional without a position, a read index for the receiver to confirm; 0 for a refusal
     * @param configuration with a provisional index, the version of the leader's configuration
     */
    record ReadIndexReply(long bootId, long id, long position, long promised, long provisional, long configuration)
            implements PaxosMessage {

        public ReadIndexReply(long bootId, long id, long position) {
            this(bootId, id, position, Ballot.NONE, 0, 0);
        }

        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onReadIndexReply(from, this, effects);
        }
    }

    /** Requests the newest slot in which the receiver has accepted a value, for a read without a leader. */
    record QuorumRead(long bootId, long id) implements PaxosMessage {
        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onQuorumRead(from, this, effects);
        }
    }

    /** @param newest the newest slot in which the sender has accepted a value, or that it knows to be decided */
    record QuorumReadReply(long bootId, long id, long newest) implements PaxosMessage {
        @Override
        public void dispatch(Handler handler, NodeId from, Effects<PaxosMessage> effects) {
            handler.onQuorumReadReply(from, this, effects);
        }
    }

    /** Handles each type of message. */
    interface Handler {
        void onProbe(NodeId from, Probe probe, Effects<PaxosMessage> effects);

        void onProbeReply(NodeId from, ProbeReply reply, Effects<PaxosMessage> effects);

        void onPrepare(NodeId from, Prepare prepare, Effects<PaxosMessage> effects);

        void onPromise(NodeId from, Promise promise, Effects<PaxosMessage> effects);

        void onNack(NodeId from, Nack nack, Effects<PaxosMessage> effects);

        void onFetch(NodeId from, Fetch fetch, Effects<PaxosMessage> effects);

        void onValues(NodeId from, Values values, Effects<PaxosMessage> effects);

        void onAccept(NodeId from, Accept accept, Effects<PaxosMessage> effects);

        void onAccepted(NodeId from, Accepted accepted, Effects<PaxosMessage> effects);

        void onLearn(NodeId from, Learn learn, Effects<PaxosMessage> effects);

        void onLearned(NodeId from, Learned learned, Effects<PaxosMessage> effects);

        void onLeadNow(NodeId from, LeadNow transfer, Effects<PaxosMessage> effects);

        void onPriorityQuery(NodeId from, PriorityQuery query, Effects<PaxosMessage> effects);

        void onPriorityReply(NodeId from, PriorityReply reply, Effects<PaxosMessage> effects);

        void onReadIndex(NodeId from, ReadIndex request, Effects<PaxosMessage> effects);

        void onReadIndexReply(NodeId from, ReadIndexReply reply, Effects<PaxosMessage> effects);

        void onQuorumRead(NodeId from, QuorumRead request, Effects<PaxosMessage> effects);

        void onQuorumReadReply(NodeId from, QuorumReadReply reply, Effects<PaxosMessage> effects);
    }
}
