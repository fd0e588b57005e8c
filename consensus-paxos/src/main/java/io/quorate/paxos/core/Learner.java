package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;
import static io.quorate.runtime.Invariant.violation;

import io.quorate.api.EngineEvent;
import io.quorate.runtime.Effects;
import java.util.ArrayDeque;

/**
 * The learner of Paxos, a role that every node has, voters included. It knows which slots are chosen, and how far they
 * were handed to the state machine.
 *
 * <p>Invariant: positions are handed to the state machine in order, without a gap.
 *
 * <p>Invariant: a slot is marked as chosen in only three cases: this node accepted its value in the same ballot in
 * which the leader reports the slot as chosen; this node and that leader are an accept quorum, and both have durably
 * accepted the value in that ballot; or another node has sent the value as a chosen one.
 */
final class Learner {

    private record Handed(long slot, long bytes) {}

    private final Acceptor acceptor;
    private final Configurations configurations;
    private final long applyAheadBytes;
    private final ArrayDeque<Handed> ahead = new ArrayDeque<>();
    private long aheadBytes;
    private long decided;
    private long decidedBefore;
    private long applied;
    private long known;
    private boolean isApplyStalled;
    private long joinedAt;

    /**
     * All slots up to this one are chosen. {@link #firstMissing} starts its search here instead of scanning them all.
     */
    private long chosen;

    /** The newest configuration that was chosen before it could be handed on; 0 if none. */
    private long waitingConfiguration;

    /**
     * The newest commit that a leader has announced: its proposals in {@code commitBallot} above {@code commitBase} and
     * up to {@code commitUpTo} are chosen.
     */
    private long commitBallot;

    private long commitBase;
    private long commitUpTo;

    /** The newest early commit: the proposals of this ballot up to this slot are chosen once they are durable here. */
    private long earlyBallot;

    private long earlyUpTo;

    Learner(Acceptor acceptor, Configurations configurations, PaxosConfig config) {
        this.acceptor = acceptor;
        this.configurations = configurations;
        this.applyAheadBytes = config.applyAheadBytes();
    }

    void start(long position) {
        long trimmed = acceptor.trimmed();
        check(
                position >= trimmed,
                "no gaps: the state machine is at %d, and the log begins behind %d",
                position,
                trimmed);
        decided = position;
        applied = position;
        known = position;
    }

    /** All slots up to this one are decided, and were handed to the state machine. */
    long decided() {
        return decided;
    }

    long applied() {
        return applied;
    }

    void joinedAt(long slot) {
        joinedAt = slot;
    }

    /** Whether its configuration may be from before this replica has joined the group. */
    boolean isJoining() {
        return decided() < joinedAt;
    }

    void onApplyStalled(boolean isStalled) {
        isApplyStalled = isStalled;
    }

    /** Whether the host reports that the state machine makes no progress. */
    boolean isApplyStalled() {
        return isApplyStalled;
    }

    /** The highest decided position that any node has reported. */
    long known() {
        return known;
    }

    /** The highest commit position that the newest leader has announced to this node. */
    long announced() {
        return commitUpTo;
    }

    boolean isBehind() {
        return decided < known;
    }

    void observeDecided(long position) {
        known = Math.max(known, position);
    }

    /**
     * Records that the proposals of the leader of {@code ballot} above {@code base} and up to {@code upTo} are chosen.
     */
    void committed(long ballot, long base, long upTo) {
        observeDecided(upTo);
        if (ballot < commitBallot) {
            return;
        }
        long from = base;
        if (ballot == commitBallot) {
            from = commitUpTo;
        }
        commitBallot = ballot;
        commitBase = base;
        commitUpTo = Math.max(from, upTo);
        for (Slot slot : acceptor.slots().between(Math.max(from, decided) + 1, commitUpTo)) {
            markIfCommitted(slot);
        }
    }

    /**
     * Records an {@link io.quorate.runtime.core.EarlyCommit} from the leader of the promised ballot.
     *
     * @param upTo 0 if there is none
     */
    void committedEarly(long ballot, long upTo) {
        if (upTo > 0) {
            earlyUpTo = ballot == earlyBallot ? Math.max(earlyUpTo, upTo) : upTo;
            earlyBallot = ballot;
        }
    }

    /** Stops at a hole, since the slots behind it could not be handed on anyway. */
    private void markEarlyCommits() {
        for (long number = Math.max(decided, chosen) + 1; number <= earlyUpTo; number++) {
            Slot slot = acceptor.slots().get(number);
            if (slot == null || !(slot.chosen || (slot.ballot == earlyBallot && acceptor.isDurable(slot.lsn)))) {
                return;
            }
            slot.chosen = true;
        }
    }

    /** Marks a newly accepted value as chosen, if the leader's commit announcement arrived before the value did. */
    void accepted(long number, long ballot) {
        Slot slot = acceptor.slots().get(number);
        if (slot == null) {
            throw violation("only accepted slots are confirmed: slot " + number + " is empty");
        }
        check(slot.ballot >= ballot, "only accepted slots are confirmed: ballot %d, not %d", slot.ballot, ballot);
        markIfCommitted(slot);
    }

    private void markIfCommitted(Slot slot) {
        if (slot.ballot == commitBallot && slot.number > commitBase && slot.number <= commitUpTo) {
            slot.chosen = true;
        }
    }

    /**
     * Hands chosen slots to the state machine, in order. Stops at the first slot that is not chosen or whose
     * {@link #neededLsn} is not durable, or when too many bytes wait to be applied.
     *
     * <p>That limit never holds up a configuration, since the state machine may itself wait for the change of members.
     * The acceptor's limit bounds the slots before it.
     */
    void advance(Effects<PaxosMessage> effects) {
        markEarlyCommits();
        handOnChosen(effects);
        long scanned = Math.max(decided, chosen);
        chosen = firstMissing() - 1;
        if (scanned < chosen) {
            for (Slot slot : acceptor.slots().between(scanned + 1, chosen)) {
                waitingConfiguration = changesMembers(slot) ? slot.number : waitingConfiguration;
            }
            handOnChosen(effects);
        }
        observeDecided(decided);
    }

    private void handOnChosen(Effects<PaxosMessage> effects) {
        while (aheadBytes < applyAheadBytes || decided < waitingConfiguration) {
            Slot slot = acceptor.slots().get(decided + 1);
            if (slot == null || !slot.chosen || !acceptor.isDurable(neededLsn(slot))) {
                break;
            }
            handOn(slot, effects);
        }
    }

    private static boolean changesMembers(Slot slot) {
        return slot.value != null && slot.value.kind() == Value.Kind.CONFIGURATION;
    }

    /**
     * The LSN that must be durable before the slot is handed to the state machine. If the slot holds a configuration,
     * this is the LSN of the record with that value, since a restart must find the configuration in the log until a
     * snapshot contains it.
     */
    private static long neededLsn(Slot slot) {
        return changesMembers(slot) ? slot.lsn : slot.settledLsn;
    }

    private void handOn(Slot slot, Effects<PaxosMessage> effects) {
        Value value = slot.value;
        if (value == null) {
            throw violation("no gaps: the value of " + slot + " is gone");
        }
        decided = slot.number;
        if (value.kind() == Value.Kind.COMMAND) {
            effects.decide(slot.number, slot.ballot, value.payload());
        } else {
            effects.decideInternal(slot.number, slot.ballot);
            if (value.kind() == Value.Kind.CONFIGURATION) {
                membersChange(slot, value, effects);
            }
        }
        ahead.addLast(new Handed(slot.number, slot.size));
        aheadBytes += slot.size;
        acceptor.slots().decided(slot);
    }

    private void membersChange(Slot slot, Value value, Effects<PaxosMessage> effects) {
        Configuration next = Configuration.decode(slot.number, value.payload());
        configurations.decide(next);
        effects.membership(configurations.reachable());
        effects.event(EngineEvent.Kind.MEMBERSHIP_CHANGED, slot.number, next.text());
    }

    void onApplied(long position, Effects<PaxosMessage> effects) {
        applied = Math.max(applied, position);
        while (!ahead.isEmpty() && ahead.getFirst().slot() <= applied) {
            aheadBytes -= ahead.removeFirst().bytes();
        }
        check(
                aheadBytes == 0 || !ahead.isEmpty(),
                "applied in order: %d bytes wait behind slot %d",
                aheadBytes,
                applied);
        advance(effects);
    }

    /** Skips ahead to {@code position}, where a snapshot has put the state machine. */
    void jumpTo(long position, Effects<PaxosMessage> effects) {
        check(position > decided, "applied in order: jumps to %d from %d", position, decided);
        decided = position;
        acceptor.slots().decidedUpTo(position);
        observeDecided(position);
        onApplied(position, effects);
    }

    /** The first slot that is not known to be chosen here. */
    long firstMissing() {
        long next = Math.max(decided, chosen) + 1;
        while (isChosen(next)) {
            next++;
        }
        return next;
    }

    private boolean isChosen(long number) {
        Slot slot = acceptor.slots().get(number);
        return slot != null && slot.chosen;
    }

    /**
     * The slot up to which this node knows all chosen values, so that phase 1 need not recover them. It includes chosen
     * slots that were not handed to the state machine yet, but stops before the first of those that holds a
     * configuration, since that configuration is not in effect yet.
     */
    long settled() {
        for (Slot slot : acceptor.slots().between(decided + 1, chosen)) {
            if (changesMembers(slot)) {
                return slot.number - 1;
            }
        }
        return Math.max(decided, chosen);
    }

    /**
     * The last slot of the run of slots from {@code first} on that are decided elsewhere, but not yet marked as chosen
     * at this node.
     */
    long gapEnd(long first) {
        for (Slot slot : acceptor.slots().from(first)) {
            if (slot.chosen) {
                return Math.min(known, slot.number - 1);
            }
        }
        return known;
    }

    void checkInvariants() {
        check(decided >= decidedBefore, "no gaps: decided went from %d to %d", decidedBefore, decided);
        check(applied <= decided, "applied in order: applied %d, decided %d", applied, decided);
        check(
                acceptor.trimmed() <= applied,
                "trimmed only below a snapshot: trimmed to %d, applied to %d",
                acceptor.trimmed(),
                applied);
        decidedBefore = decided;
    }
}
