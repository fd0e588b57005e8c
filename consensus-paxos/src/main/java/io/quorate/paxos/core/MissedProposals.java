package io.quorate.paxos.core;

import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The proposals that one voter has apparently missed, since it has accepted later ones.
 *
 * <p>A voter confirms proposals in the order of their arrival. So on a link that preserves order,
 * one newer confirmation proves a loss. On a link that reorders, a proposal that seemed lost may
 * still arrive. So a proposal is resent only after the voter has acknowledged a certain number of
 * newer messages, and that number doubles each time a resend turns out to be unnecessary.
 */
final class MissedProposals {

    /**
     * The maximum number of times that a slot is resent because the voter has confirmed later
     * slots. After that, only a timeout resends the slot.
     */
    static final int TIMES_MAX = 3;

    static final int REORDERING_MAX = 64;

    /**
     * The sequence number of the message that last carried a slot, and how many times the slot was
     * resent.
     */
    private record Missing(long seq, int times) {}

    private final TreeMap<Long, Missing> missing = new TreeMap<>();
    private long checkedUpTo;
    private long ackedSeq;
    private int reordering = 1;

    /**
     * Processes the voter's confirmation of one or more slots, which then do not count as missed. A
     * late confirmation can show that a resend was unnecessary.
     */
    void onAccepted(Accepted reply) {
        ackedSeq = Math.max(ackedSeq, reply.seq());
        for (Range range : reply.ranges()) {
            Map<Long, Missing> found = missing.subMap(range.first(), true, range.last(), true);
            for (Missing slot : found.values()) {
                if (slot.times > 0 && reply.seq() < slot.seq) {
                    reordering = Math.min(2 * reordering, REORDERING_MAX);
                    break;
                }
            }
            found.clear();
        }
    }

    /** The sequence number up to which each message is either acknowledged or considered lost. */
    long settled() {
        return ackedSeq - reordering;
    }

    /** The highest slot that was passed to {@link #check}. */
    long checkedUpTo() {
        return checkedUpTo;
    }

    /**
     * Records whether the voter has missed {@code slot}. Call it in slot order, once the message
     * {@code seq} that carried the slot is {@link #settled}.
     */
    void check(long slot, long seq, boolean isMissing) {
        checkedUpTo = slot;
        if (isMissing) {
            missing.put(slot, new Missing(seq, 0));
        }
    }

    /**
     * The missing slots to resend now: the voter has acknowledged enough newer messages that they
     * count as lost.
     */
    List<Long> due() {
        List<Long> due = new ArrayList<>();
        missing.forEach(
                (slot, last) -> {
                    if (last.seq <= settled()) {
                        due.add(slot);
                    }
                });
        return due;
    }

    /**
     * Records that a slot is being resent. {@code seq} is the newest message sent before the
     * resend.
     */
    void sentAgain(long slot, long seq) {
        missing.computeIfPresent(
                slot,
                (key, last) ->
                        last.times + 1 < TIMES_MAX ? new Missing(seq, last.times + 1) : null);
    }

    /** Stops tracking a slot, because it is chosen. */
    void forget(long slot) {
        missing.remove(slot);
    }
}
