package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Range;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The leader's proposals in flight, each with the voters that have accepted it. A proposal is removed once it and all
 * earlier ones are chosen.
 *
 * <p>Invariant: a slot is chosen when it is durable on an accept quorum in this ballot; each slot is counted
 * separately.
 */
final class Flights {

    /** This node's own acceptances, which count when the record {@code lsn} is durable. */
    private record OwnVotes(long lsn, List<Long> slots) {}

    private final NodeId self;

    /** The proposals above {@link #committed}. */
    private final FlightQueue open = new FlightQueue();

    private final ArrayDeque<OwnVotes> ownVotes = new ArrayDeque<>();
    private final Map<NodeId, MissedProposals> missed = new TreeMap<>();
    private Quorums quorums;
    private long bytes;

    /** This node has durably accepted all open proposals up to this slot. */
    private long ownUpTo;

    Flights(NodeId self, Quorums quorums) {
        this.self = self;
        this.quorums = quorums;
    }

    /**
     * Starts to track the proposals above slot {@code base}. Each is chosen once an accept quorum of {@code deciding}
     * has accepted it.
     */
    void begin(long base, Quorums deciding) {
        check(open.isEmpty(), "proposals in bounds: %d open, base %d", open.first(), base);
        check(base >= committed(), "proposals in bounds: base %d, chosen %d", base, committed());
        check(bytes == 0, "proposals in bounds: %d bytes are open at %d", bytes, base);
        quorums = deciding;
        open.startAt(base + 1);
        missed.clear();
    }

    /** The commit position: all slots up to this one are chosen. */
    long committed() {
        return open.first() - 1;
    }

    /** The slot up to which each proposal is chosen, or durably accepted by this node. */
    long durable() {
        return Math.max(ownUpTo, committed());
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /** The size of the values in flight. */
    long bytes() {
        return bytes;
    }

    void add(Item item, long now) {
        long slot = item.slot();
        check(slot == open.end(), "one proposal per slot: %d, next is %d", slot, open.end());
        open.addLast(new Flight(item, now));
        bytes += item.value().size();
    }

    /**
     * Records that the items were sent in the message with this sequence number, to all members whose links had room
     * for them.
     */
    void sent(List<Item> items, long seq) {
        for (Item item : items) {
            Flight flight = open.get(item.slot());
            if (flight != null) {
                long before = flight.seq;
                check(before == 0, "one proposal per slot: new in message %d and %d", before, seq);
                flight.seq = seq;
            }
        }
    }

    /** Records that items of a peer's backlog were sent to it in the message {@code seq}. */
    void sentLate(NodeId peer, List<Item> items, long seq) {
        if (quorums.bit(peer) == 0) {
            return;
        }
        for (Item item : items) {
            if (open.get(item.slot()) != null) {
                missedAt(peer).sentLate(item.slot(), seq);
            }
        }
    }

    MissedProposals missedAt(NodeId voter) {
        return missed.computeIfAbsent(voter, id -> new MissedProposals());
    }

    /**
     * Returns the values that a voter has evidently missed, up to {@code bytesMax} of them. Records them as resent
     * after message {@code seq}; the caller must send them.
     *
     * @param sentUpTo the slots above this one were not sent to the voter yet
     */
    List<Item> missedBy(NodeId voter, long sentUpTo, long seq, long now, long bytesMax) {
        long bit = quorums.bit(voter);
        if (bit == 0) {
            return List.of();
        }
        MissedProposals found = missedAt(voter);
        for (long slot = Math.max(open.first(), found.checkedUpTo() + 1);
                slot < open.end() && slot <= sentUpTo;
                slot++) {
            Flight flight = open.at(slot);
            if (flight.seq == 0 || flight.seq > found.settled()) {
                break;
            }
            boolean isMissing = !flight.chosen && (flight.acceptedBy & bit) == 0;
            found.check(slot, flight.seq, isMissing);
        }
        return sendAgain(found, seq, now, bytesMax);
    }

    private List<Item> sendAgain(MissedProposals found, long seq, long now, long bytesMax) {
        List<Item> items = new ArrayList<>();
        long sum = 0;
        for (long slot : found.due()) {
            Flight flight = open.get(slot);
            if (flight == null || flight.chosen) {
                found.forget(slot);
            } else if (sum < bytesMax) {
                found.sentAgain(slot, seq);
                flight.sentAt = now;
                items.add(flight.item);
                sum += flight.item.value().size();
            }
        }
        return items;
    }

    /**
     * What a voter has missed, if it has not accepted some open proposal within {@code timeoutTicks}. A learner fetches
     * what it lacks by itself.
     */
    Optional<MissedProposals> overdueAt(NodeId voter, long now, int timeoutTicks) {
        long bit = quorums.bit(voter);
        for (long slot = open.first(); bit != 0 && slot < open.end(); slot++) {
            Flight flight = open.at(slot);
            if (!flight.chosen && (flight.acceptedBy & bit) == 0 && now - flight.sentAt >= timeoutTicks) {
                return Optional.of(missedAt(voter));
            }
        }
        return Optional.empty();
    }

    // ---- counting ----

    void accepted(NodeId from, List<Range> ranges, Acceptor acceptor) {
        for (Range range : ranges) {
            long last = Math.min(range.last(), open.end() - 1);
            for (long slot = Math.max(range.first(), open.first()); slot <= last; slot++) {
                Flight flight = open.at(slot);
                if (flight.seq > 0) {
                    count(flight, quorums.bit(from), acceptor);
                }
            }
        }
        commit();
    }

    /** Records this node's own acceptance of the slots. It counts once the record {@code lsn} is durable. */
    void acceptedHere(List<Long> slots, long lsn) {
        long before = ownVotes.isEmpty() ? 0 : ownVotes.getLast().lsn();
        check(lsn >= before, "durable before sent: record %d after %d", lsn, before);
        ownVotes.addLast(new OwnVotes(lsn, slots));
    }

    /** Counts this node's own acceptances that have become durable. */
    void countOwn(Acceptor acceptor) {
        while (!ownVotes.isEmpty() && acceptor.isDurable(ownVotes.getFirst().lsn())) {
            for (long slot : ownVotes.removeFirst().slots()) {
                Flight flight = open.get(slot);
                if (flight != null) {
                    count(flight, quorums.bit(self), acceptor);
                }
            }
        }
        commit();
        long own = quorums.bit(self);
        while (durable() + 1 < open.end() && (open.at(durable() + 1).acceptedBy & own) != 0) {
            ownUpTo = durable() + 1;
        }
    }

    private void count(Flight flight, long bit, Acceptor acceptor) {
        check(
                flight.seq > 0,
                "only accepted slots are confirmed: slot %d of ballot %d was never sent",
                flight.item.slot(),
                flight.item.ballot());
        flight.acceptedBy |= bit;
        if (!flight.chosen && quorums.canAccept(flight.acceptedBy)) {
            flight.chosen = true;
            mark(flight.item, acceptor);
        }
    }

    private static void mark(Item item, Acceptor acceptor) {
        Slot slot = acceptor.slots().get(item.slot());
        if (slot != null && slot.ballot == item.ballot()) {
            check(
                    slot.holds(item.value()),
                    "one value per ballot: two in slot %d of ballot %d",
                    item.slot(),
                    item.ballot());
            slot.chosen = true;
        }
    }

    /**
     * Marks as chosen each proposal that this node has learned from other nodes to be chosen.
     *
     * @return false if another value than this leader's proposal was chosen in one of its slots, which means that a
     *     later leader exists; also false if such a slot was already trimmed from the log
     */
    boolean learned(Acceptor acceptor) {
        for (long number = open.first(); number < open.end(); number++) {
            Flight flight = open.at(number);
            Slot slot = acceptor.slots().get(number);
            if (slot != null && slot.chosen) {
                if (!slot.holds(flight.item.value())) {
                    return false;
                }
                flight.chosen = true;
            } else if (slot == null && number <= acceptor.trimmed()) {
                return false;
            }
        }
        commit();
        return true;
    }

    private void commit() {
        while (!open.isEmpty()) {
            Flight oldest = open.at(open.first());
            if (!oldest.chosen) {
                return;
            }
            bytes -= oldest.item.value().size();
            open.removeFirst();
        }
    }

    // ---- status ----

    /**
     * Describes the oldest slot that is not chosen yet, and the voters that have not accepted it. Call it only while
     * proposals are in flight.
     */
    String stuck() {
        Flight oldest = open.at(open.first());
        return "slot "
                + oldest.item.slot()
                + " is not chosen: nodes "
                + quorums.missing(oldest.acceptedBy)
                + " have not accepted it";
    }
}
