package io.quorate.paxos.core;

import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The proposals that one voter has missed, as its later replies show.
 *
 * <p>A voter confirms proposals in the order of their arrival. So on a link that preserves order, one newer
 * confirmation proves a loss. On a link that reorders, a proposal that seemed lost may still arrive. So a proposal is
 * resent only after the voter has acknowledged a certain number of newer messages, and that number doubles each time a
 * resend turns out to be unnecessary.
 *
 * <p>If no confirmation comes at all, the leader sends a probe: a {@code Prepare} of its own ballot, for slots that it
 * has not proposed. The {@code Promise} waits for the same syncs as the confirmations, so it follows those of all
 * earlier messages. A timeout alone resends nothing.
 */
final class MissedProposals {

    /** How often the interval between probes doubles while the voter confirms nothing. */
    private static final int DOUBLINGS_MAX = 4;

    static final int REORDERING_MAX = 64;

    /** The sequence number of the message that last carried a slot, and whether that was a resend. */
    private record Missing(long seq, boolean wasResent) {}

    private final TreeMap<Long, Missing> missing = new TreeMap<>();
    private long checkedUpTo;
    private long ackedSeq;
    private int reordering = 1;

    /** The first slot that the newest probe asks for, which identifies its answer. */
    private long probeSlot;

    /** The message before the unanswered probe; 0 if there is none. */
    private long probeSeq;

    /** The messages up to this one came before a probe that was answered. */
    private long probedSeq;

    private int backoff;
    private long nextProbeTick;

    /**
     * Processes the voter's confirmation of one or more slots, which then do not count as missed. A late confirmation
     * can show that a resend was unnecessary.
     */
    void onAccepted(Accepted reply) {
        ackedSeq = Math.max(ackedSeq, reply.seq());
        backoff = 0;
        nextProbeTick = 0;
        for (Range range : reply.ranges()) {
            Map<Long, Missing> found = missing.subMap(range.first(), true, range.last(), true);
            for (Missing slot : found.values()) {
                if (slot.wasResent && reply.seq() < slot.seq) {
                    reordering = Math.min(2 * reordering, REORDERING_MAX);
                    break;
                }
            }
            found.clear();
        }
    }

    /** The sequence number up to which each message is either acknowledged or considered lost. */
    long settled() {
        return Math.max(ackedSeq - reordering, probedSeq);
    }

    boolean isProbeDue(long now) {
        return now >= nextProbeTick;
    }

    /**
     * Records a probe that follows message {@code seq}, and returns the slot to ask for, from {@code unproposed} on. A
     * probe without an answer is repeated as it was.
     */
    long probe(long unproposed, long seq, long now, int intervalTicks) {
        if (probeSeq == 0) {
            probeSlot = Math.max(probeSlot + 1, unproposed);
            probeSeq = seq;
        }
        nextProbeTick = now + ((long) intervalTicks << backoff);
        backoff = Math.min(backoff + 1, DOUBLINGS_MAX);
        return probeSlot;
    }

    /** Returns whether a promise for the slots from {@code slot} on answers the open probe. */
    boolean onAnswer(long slot) {
        if (probeSeq == 0 || slot != probeSlot) {
            return false;
        }
        // A value that was resent after the probe is recorded with the number probeSeq too.
        probedSeq = probeSeq - 1;
        probeSeq = 0;
        return true;
    }

    /** The highest slot that was passed to {@link #check}. */
    long checkedUpTo() {
        return checkedUpTo;
    }

    /**
     * Records whether the voter has missed {@code slot}. Call it in slot order, once the message {@code seq} that
     * carried the slot is {@link #settled}.
     */
    void check(long slot, long seq, boolean isMissing) {
        checkedUpTo = slot;
        if (isMissing) {
            missing.putIfAbsent(slot, new Missing(seq, false));
        }
    }

    /**
     * Records that a slot was sent to this voter later than to the others, in message {@code seq}. It counts as missed
     * once that message is {@link #settled} without a confirmation.
     */
    void sentLate(long slot, long seq) {
        missing.put(slot, new Missing(seq, false));
    }

    /** The missing slots to resend now: the voter has acknowledged enough newer messages that they count as lost. */
    List<Long> due() {
        List<Long> due = new ArrayList<>();
        missing.forEach((slot, last) -> {
            if (last.seq <= settled()) {
                due.add(slot);
            }
        });
        return due;
    }

    /** Records that a slot is being resent. {@code seq} is the newest message sent before the resend. */
    void sentAgain(long slot, long seq) {
        missing.replace(slot, new Missing(seq, true));
    }

    /** Stops tracking a slot, because it is chosen. */
    void forget(long slot) {
        missing.remove(slot);
    }
}
