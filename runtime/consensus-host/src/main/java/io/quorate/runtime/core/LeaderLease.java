package io.quorate.runtime.core;

import static io.quorate.runtime.Invariant.check;

import java.util.function.LongPredicate;

/**
 * The read lease of one leader. While it lasts, the leader serves reads without contacting other nodes, because a
 * quorum of voters has {@link LeasePromise promised} not to support another leader for an election timeout. The lease
 * starts at the last tick before the leader sent the messages that these voters acknowledged, never at the arrival of
 * the acknowledgements.
 *
 * <p>The leader gives each message a sequence number. For each recent tick, this class stores the sequence number of
 * the first message sent after that tick.
 *
 * <p>Invariant: after {@link #end}, this leader never has a lease again.
 */
public final class LeaderLease {

    private final long[] firstSequences;
    private long beganTick;
    private long newestTick = -1;
    private boolean ended;

    /** @param electionTicks how long a voter's promise lasts */
    public LeaderLease(int electionTicks) {
        this.firstSequences = new long[electionTicks];
    }

    /**
     * Starts tracking promises, and discards all earlier ones. Call it again when the set of voters changes.
     *
     * @param nextSequence the sequence number of the next message to be sent
     */
    public void begin(long tick, long nextSequence) {
        check(tick >= newestTick, "a lease begins at tick %d, after tick %d", tick, newestTick);
        beganTick = tick;
        recordTick(tick, nextSequence);
    }

    /**
     * Records a tick. Call it for every tick: a skipped tick would leave a stale sequence number in the ring buffer,
     * which would extend the lease too far.
     *
     * @param nextSequence the sequence number of the next message to be sent
     */
    public void onTick(long tick, long nextSequence) {
        check(tick == newestTick + 1, "tick %d of a lease follows tick %d", tick, newestTick);
        recordTick(tick, nextSequence);
    }

    private void recordTick(long tick, long nextSequence) {
        firstSequences[ringIndex(tick)] = nextSequence;
        newestTick = tick;
    }

    private int ringIndex(long tick) {
        return (int) (tick % firstSequences.length);
    }

    /** Revokes the lease permanently. Call it before the leader releases any voter from its promise. */
    public void end() {
        ended = true;
    }

    /**
     * The tick from which the current lease is measured, at most one election timeout ago; -1 if there is no lease.
     *
     * @param promised tests whether a quorum of voters has acknowledged a message with the given sequence number or a
     *     higher one, each promising not to support another leader
     */
    public long since(LongPredicate promised) {
        long oldest = Math.max(beganTick, newestTick - firstSequences.length + 1);
        for (long tick = newestTick; tick >= oldest && !ended; tick--) {
            if (promised.test(firstSequences[ringIndex(tick)])) {
                return tick;
            }
        }
        return -1;
    }
}
