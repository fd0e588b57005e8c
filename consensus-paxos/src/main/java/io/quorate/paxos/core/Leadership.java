package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Learned;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.LeaderLease;
import io.quorate.runtime.core.LeasePromise;
import io.quorate.runtime.core.WaitingFollowers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of phase 2 for one ballot: the leader's proposals, its peers' progress, its reads and its lease.
 *
 * <p>Invariant: a slot gets one value in a ballot. No slot is proposed at or below {@link #floor}, or beyond the window
 * of slots that may be in flight.
 */
final class Leadership {

    private record Waiting(long id, Bytes command) {}

    private final long ballot;
    private final PaxosConfig config;
    private final Peers peers;
    private final Flights flights;
    private final Broadcast broadcast;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private final ReadRounds reads = new ReadRounds();
    private final WaitingFollowers<PaxosMessage> followers;
    private final LeaderLease lease;
    private final LeasePromise leasePromise;
    private List<Item> unsent = new ArrayList<>();
    private Configuration configuration;
    private Quorums quorums;
    private @Nullable Configuration next;
    private long floor;
    private long nextSlot;
    private long barrier;

    /**
     * @param leasePromise checks whether a voter has promised not to elect another leader for long enough to support a
     *     lease
     */
    Leadership(Candidate won, NodeState node, LeasePromise leasePromise) {
        this.ballot = won.ballot();
        this.config = node.config();
        this.peers = new Peers(node.self(), config.heartbeatTicks());
        this.lease = new LeaderLease(config.electionTicks());
        this.leasePromise = leasePromise;
        this.configuration = won.configuration();
        this.quorums = configuration.quorums();
        this.flights = new Flights(node.self(), quorums);
        this.broadcast = new Broadcast(ballot, won.base(), config, peers, node.clock());
        this.followers =
                new WaitingFollowers<>(new LeaderView(node, this, flights, broadcast), config.leasePercent() > 0);
    }

    long ballot() {
        return ballot;
    }

    /**
     * The highest slot that was known to be decided when phase 2 began under the current configuration. This leader
     * proposes only in slots above it.
     */
    long floor() {
        return floor;
    }

    Configuration configuration() {
        return configuration;
    }

    long committed() {
        return flights.committed();
    }

    long nextSlot() {
        return nextSlot;
    }

    /**
     * Whether this leader's barrier is chosen: a marker value that it proposes before any new command, like the no-op
     * of a new Raft leader. The leader then knows all slots that earlier leaders decided.
     */
    boolean isComplete() {
        return barrier > 0 && committed() >= barrier;
    }

    /**
     * Starts phase 2 under a configuration whose prepare quorum has promised. Proposes again all values that may have
     * been chosen before. Unless they end with a new configuration, it then proposes a barrier: a marker value, like
     * the no-op of a new Raft leader. Once the barrier is decided, all earlier slots are recovered.
     */
    void enter(Candidate won, List<Value> plan, long now) {
        long version = won.configuration().version();
        check(won.ballot() == ballot, "prepared before proposing: won %d, leads %d", won.ballot(), ballot);
        check(won.base() >= version, "proposals in bounds: base %d, members %d", won.base(), version);
        check(
                next == null || next.version() == version,
                "no members skipped: enters those of slot %d after those of slot %d",
                version,
                configuration.version());
        configuration = won.configuration();
        quorums = configuration.quorums();
        next = null;
        floor = won.base();
        flights.begin(floor, quorums);
        broadcast.announceAgain();
        nextSlot = floor + 1;
        barrier = 0;
        peers.add(configuration.members(), now);
        peers.keep(configuration);
        lease.begin(now, broadcast.nextSeq());
        plan.forEach(value -> propose(value, now));
        if (next == null) {
            barrier = nextSlot;
            propose(Value.barrier(ballot), now);
        }
    }

    // ---- membership changes ----

    /**
     * Proposes a new configuration. No later slot is proposed until it is chosen and its prepare quorum has promised.
     * Read leases end, because once the configuration is chosen, another candidate could win phase 1 among the new
     * members.
     */
    void propose(List<Member> members, String quorum, long now, Effects<PaxosMessage> effects) {
        check(isComplete(), "no members skipped: chosen %d, barrier %d", committed(), barrier);
        effects.endLeases();
        propose(
                Configuration.of(nextSlot, configuration.version(), members, quorum)
                        .value(),
                now);
    }

    /** Whether a proposed configuration is not in effect yet, so that no later slot may be proposed. */
    boolean isFenced() {
        return next != null;
    }

    /** The configuration that is proposed but not in effect yet, if any. */
    Optional<Configuration> proposedNext() {
        return Optional.ofNullable(next);
    }

    /** The configuration that is chosen but not in effect yet, if any. */
    Optional<Configuration> chosenNext() {
        return Optional.ofNullable(next).filter(chosen -> committed() >= chosen.version());
    }

    /** Whether a peer votes, and knows all slots up to this one to be decided. */
    boolean hasReached(NodeId peer, long slot) {
        return configuration.isVoter(peer) && peers.decidedOf(peer) >= slot;
    }

    /** Whether all proposals are chosen, and all members have been sent the commit position. */
    boolean isSettled() {
        return flights.isEmpty() && unsent.isEmpty() && broadcast.hasAnnounced(committed());
    }

    /**
     * Sends the newest configuration to the members that lack it. They may be unable to fetch it themselves, because
     * the nodes that have it may be known only from that configuration.
     */
    void sendConfiguration(Acceptor acceptor, Effects<PaxosMessage> effects) {
        Configuration newest = chosenNext().orElse(configuration);
        Slot slot = acceptor.slots().get(newest.version());
        if (slot == null || !slot.chosen) {
            return;
        }
        Item item = new Item(slot.number, slot.ballot, slot.era, newest.value());
        check(
                slot.holds(item.value()),
                "chosen values stay: sends another configuration for slot %d of ballot %d",
                slot.number,
                slot.ballot);
        for (NodeId peer : peers.lacking(slot.number)) {
            effects.send(peer, new Learned(List.of(item), committed()));
        }
    }

    // ---- proposing ----

    private long propose(Value value, long now) {
        long slot = nextSlot++;
        Item item = new Item(slot, ballot, configuration.version(), value);
        check(slot > floor, "proposals in bounds: slot %d, base %d", slot, floor);
        check(next == null, "proposals in bounds: slot %d, members change above %d", slot, floor);
        flights.add(item, now);
        unsent.add(item);
        if (value.kind() != Value.Kind.COMMAND) {
            broadcast.await(slot);
        }
        if (value.kind() == Value.Kind.CONFIGURATION) {
            next = Configuration.decode(slot, value.payload());
            check(
                    next.previous() == configuration.version(),
                    "no members skipped: proposes to follow %d, not %d",
                    next.previous(),
                    configuration.version());
            peers.add(next.members(), now);
        }
        return slot;
    }

    void submit(long id, Bytes command) {
        waiting.addLast(new Waiting(id, command));
    }

    /** Assigns slots to waiting commands, within the limits on slots and bytes in flight. */
    void assign(long now, Effects<PaxosMessage> effects) {
        while (!waiting.isEmpty()
                && next == null
                && nextSlot <= committed() + config.window()
                && (flights.bytes() == 0 || flights.bytes() < config.windowBytes())) {
            Waiting oldest = waiting.removeFirst();
            effects.assign(oldest.id(), propose(Value.command(oldest.command()), now), ballot);
        }
    }

    /**
     * Accepts the unsent proposals at this node's own acceptor, and sends them to the peers. Reads get a heartbeat of
     * their own, whose reply waits for no sync. So does a commit position that no value announces in time.
     */
    void flush(Acceptor acceptor, Effects<PaxosMessage> effects) {
        broadcast.onCommitted(committed());
        if (reads.needRound(broadcast.seq()) || (hasReads() && broadcast.isReadRoundRepeatDue())) {
            broadcast.sendReadRound(committed(), effects);
        }
        if (!unsent.isEmpty()) {
            List<Item> items = unsent;
            unsent = new ArrayList<>();
            List<Long> own = acceptor.acceptOwn(ballot, items, effects);
            flights.acceptedHere(own, acceptor.newestLsn());
            broadcast.send(items, flights, effects);
        } else if (broadcast.isNoticeDue(committed())) {
            broadcast.sendCommitNotice(committed(), effects);
        }
        broadcast.sendBacklogs(flights, effects);
    }

    /** Announces the proposals so far as soon as they are chosen, since a member waits for them. */
    void announcePromptly() {
        broadcast.await(nextSlot - 1);
    }

    /** The number of upcoming ticks in which {@link #flush} has nothing to send. */
    long quietTicks() {
        return isNextTickUrgent() ? 0 : broadcast.quietTicks();
    }

    /** Whether the next tick repeats a round for reads that left peers out. */
    boolean isNextTickUrgent() {
        return hasReads() && broadcast.isReadRoundPartial();
    }

    void onTicksSkipped(long count) {
        broadcast.onTicksSkipped(count);
    }

    /** The sequence number of the next message to the peers. */
    long nextSeq() {
        return broadcast.nextSeq();
    }

    void heartbeat(Effects<PaxosMessage> effects) {
        broadcast.send(committed(), effects);
    }

    /**
     * Probes each voter that has not accepted a value within {@code timeoutTicks}; see {@link MissedProposals}. Call it
     * right after a heartbeat.
     */
    void probe(long now, int timeoutTicks, Effects<PaxosMessage> effects) {
        for (NodeId peer : peers.ids()) {
            flights.overdueAt(peer, now, timeoutTicks)
                    .filter(missed -> missed.isProbeDue(now))
                    .ifPresent(missed -> effects.send(
                            peer,
                            new Prepare(
                                    ballot,
                                    missed.probe(nextSlot + config.window(), broadcast.seq(), now, timeoutTicks))));
        }
    }

    // ---- replies ----

    /** Counts the acceptances of a peer, and sends it the values that it has missed. */
    void accepted(NodeId from, Accepted message, long now, Acceptor acceptor, Effects<PaxosMessage> effects) {
        check(
                message.ballot() == ballot,
                "only accepted slots are confirmed: ballot %d counts in %d",
                message.ballot(),
                ballot);
        peers.onAccepted(from, message, leasePromise.isMetBy(message.promiseMillis()), now);
        followers.onReply(from, message.boot());
        flights.accepted(from, message.ranges(), acceptor);
        if (!message.ranges().isEmpty() && peers.ids().contains(from)) {
            flights.missedAt(from).onAccepted(message);
            broadcast.sendMissed(from, flights, effects);
        }
    }

    /** Sends a voter the values that its answer to a probe shows to be lost. */
    void onPromise(NodeId from, Promise promise, Effects<PaxosMessage> effects) {
        if (peers.ids().contains(from) && flights.missedAt(from).onAnswer(promise.from())) {
            broadcast.sendMissed(from, flights, effects);
        }
    }

    /** Counts this node's own acceptances that have become durable. */
    void countOwn(Acceptor acceptor) {
        flights.countOwn(acceptor);
    }

    /**
     * Marks each proposal as chosen if this node has learned from other nodes that it is.
     *
     * @return false if another value was chosen than this leader proposed: a later leader exists
     */
    boolean learned(Acceptor acceptor) {
        return flights.learned(acceptor);
    }

    // ---- contact with peers, and reads ----

    /** Whether an accept quorum has replied within the last {@code ticks}. */
    boolean reachesQuorum(long now, long ticks) {
        return quorums.canAccept(peers.inContact(configuration, now, ticks));
    }

    /** Whether an accept quorum has shown to be alive within the last {@code ticks}. */
    boolean isQuorumAlive(long now, long ticks) {
        return quorums.canAccept(peers.alive(configuration, now, ticks));
    }

    /** The lowest slot that a peer may still request. Only peers that replied within the last {@code ticks} count. */
    long wantedFrom(long now, long ticks) {
        return peers.wantedFrom(now, ticks);
    }

    boolean hasReads() {
        return !reads.isEmpty();
    }

    /** Removes all reads, and returns them. */
    List<ReadRounds.Reader> drainReads() {
        return reads.drain();
    }

    void addRead(ReadRounds.Reader reader) {
        reads.add(reader);
        if (reader.requester().isPresent()) {
            broadcast.onFollowerRead();
            if (followers.needsNotice(reader.requester().get())) {
                broadcast.await(followers.readIndex());
            }
        }
    }

    /**
     * Assigns the read index to the waiting reads. They are released once a quorum has acknowledged the next round of
     * messages, which confirms that this node still leads.
     */
    void startReads() {
        if (isComplete() && next == null) {
            reads.begin(followers.readIndex(), broadcast.nextSeq());
        }
    }

    void releaseReads(long decided, ReadRounds.Release release) {
        reads.release(Math.max(committed(), decided), this::isConfirmed, broadcast::onReadsConfirmed, release);
    }

    private boolean isConfirmed(long neededSeq) {
        return quorums.canAccept(peers.acknowledged(configuration, neededSeq));
    }

    // ---- leases ----

    void tickLease(long now) {
        lease.onTick(now, broadcast.nextSeq());
    }

    /**
     * Revokes the lease and all reads under it, for the rest of this ballot. Called before any voter is released from
     * its lease promise.
     */
    void endLeases(Effects<PaxosMessage> effects) {
        lease.end();
        effects.endLeases();
    }

    /** The tick at which the current lease began; -1 if there is none. */
    long leasedSince() {
        return leasePromise.millis() == 0 || !isComplete() || next != null
                ? -1
                : lease.since(seq -> quorums.canAccept(peers.bound(configuration, seq)));
    }

    WaitingFollowers<PaxosMessage> followers() {
        return followers;
    }

    Peers peers() {
        return peers;
    }

    // ---- stepping down, checks and status ----

    void refuseWaiting(ConsensusError why, Effects<PaxosMessage> effects) {
        while (!waiting.isEmpty()) {
            effects.refuse(waiting.removeFirst().id(), why);
        }
    }

    void checkInvariants(Acceptor acceptor) {
        long promised = acceptor.promised();
        long last = nextSlot - 1;
        check(promised == ballot, "promises only rise: promised %d, leads %d", promised, ballot);
        check(committed() >= floor, "proposals in bounds: chosen %d, base %d", committed(), floor);
        check(committed() <= last, "proposals in bounds: chosen %d of %d", committed(), last);
        check(
                next == null || next.version() == last,
                "proposals in bounds: slot %d is proposed behind other members, base %d",
                last,
                floor);
        check(
                unsent.isEmpty() || unsent.get(unsent.size() - 1).slot() == last,
                "one proposal per slot: %d is not sent, base %d",
                last,
                floor);
    }

    /** Explains why there is no progress, if there is none. */
    String stuck() {
        if (!flights.isEmpty()) {
            return flights.stuck() + "; " + waiting.size() + " proposals wait for the window";
        }
        return next == null
                ? "all proposed slots are chosen"
                : "the members of slot " + next.version() + " are not in effect yet";
    }
}
