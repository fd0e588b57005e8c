package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import java.util.Optional;

/**
 * The node's current term and its vote in that term. Every change is written to the log.
 *
 * <p>Invariant: terms never fall, and in one term at most one node gets this node's vote.
 */
final class Terms {

    private final Journal journal;
    private HardState state = HardState.NONE;
    private HardState checked = HardState.NONE;
    private HardState written = HardState.NONE;
    private long writtenLsn;
    private long changedLsn;

    Terms(Journal journal) {
        this.journal = journal;
    }

    long current() {
        return state.currentTerm();
    }

    Optional<NodeId> votedFor() {
        return state.votedFor();
    }

    boolean hasVotedFor(NodeId candidate) {
        return votedFor().isPresent() && votedFor().get().equals(candidate);
    }

    /** How often this node was started, including the current boot. */
    long bootCount() {
        return state.bootCount();
    }

    /**
     * Starts a new boot of the node.
     *
     * @param before the state that was recovered from the log
     * @param snapshotTerm the term of the newest snapshot
     */
    void begin(HardState before, long snapshotTerm, Effects<RaftMessage> effects) {
        state = before.inNextBoot();
        if (snapshotTerm > current()) {
            // The node crashed after it had stored a peer's snapshot, but before it had stored that
            // peer's term.
            state = state.inTerm(snapshotTerm);
        }
        checked = state;
        save(effects);
    }

    /** Enters a newer term, without a vote. */
    void enter(long term, Effects<RaftMessage> effects) {
        check(term > current(), "term %d is entered from %d", term, current());
        state = state.inTerm(term);
        save(effects);
    }

    /** Enters the next term, and votes for {@code candidate} in it. */
    void enterNext(NodeId candidate, Effects<RaftMessage> effects) {
        state = state.inTerm(current() + 1).votingFor(candidate);
        save(effects);
    }

    void vote(NodeId candidate, Effects<RaftMessage> effects) {
        boolean free = votedFor().isEmpty() || hasVotedFor(candidate);
        check(free, "a second vote in term %d, for node %d", current(), candidate.value());
        state = state.votingFor(candidate);
        save(effects);
    }

    /**
     * Writes the current term, vote and boot count to the log. Also called before older records are released for
     * deletion, so that the log always contains this state.
     */
    void save(Effects<RaftMessage> effects) {
        check(state.bootCount() > 0, "a state of boot %d is written in term %d", state.bootCount(), current());
        writtenLsn = journal.write(Records.hardState(state), effects);
        if (!state.equals(written)) {
            changedLsn = writtenLsn;
        }
        written = state;
    }

    /** Whether a crash would preserve the current term, vote and boot count. */
    boolean isDurable() {
        return journal.isDurable(changedLsn);
    }

    /** The LSN of the record from which a restart recovers term and vote. */
    long writtenLsn() {
        return writtenLsn;
    }

    void checkInvariants() {
        long before = checked.currentTerm();
        check(current() >= before, "term fell to %d from %d", current(), before);
        if (current() == before && checked.votedFor().isPresent()) {
            check(votedFor().equals(checked.votedFor()), "a second vote in one term");
        }
        long last = written.currentTerm();
        check(state.equals(written), "a vote in term %d is not written, only %d", current(), last);
        checked = state;
    }
}
