package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.runtime.Effects;
import io.quorate.runtime.core.LeaderLease;

/**
 * Lease reads (§6.4.1 of the dissertation). A leader serves them without contacting other nodes, while a majority of
 * the voters has promised not to vote for another candidate.
 */
final class LeasedReads {

    private final RaftNode node;
    private final Replication replication;
    private final LeaderLease lease;

    LeasedReads(RaftNode node, Replication replication) {
        this.node = node;
        this.replication = replication;
        this.lease = new LeaderLease(node.config().timing().electionTicksMin());
        lease.begin(node.now(), replication.nextSequence());
    }

    void onTick() {
        lease.onTick(node.now(), replication.nextSequence());
    }

    /** Revokes the lease for the rest of the term. Called before {@code TimeoutNow} is sent. */
    void end(Effects<RaftMessage> effects) {
        lease.end();
        effects.endLeases();
    }

    /** Lets read {@code id} proceed if the leader's lease is valid, and returns whether the lease is valid. */
    boolean release(long id, Effects<RaftMessage> effects) {
        long promised = promisedSequence();
        long sinceTick = lease.since(sequence -> sequence <= promised);
        if (sinceTick < 0) {
            return false;
        }
        long index = node.commitIndex();
        long term = node.log().term(index);
        check(term == node.term(), "a leased read of a new leader at %d of term %d", index, term);
        effects.releaseLeasedRead(id, index, sinceTick, node.leasePromise().leaseNanos());
        return true;
    }

    /** The sequence number of the newest message that a majority has acknowledged with a lease promise. */
    private long promisedSequence() {
        return node.configuration()
                .quorum()
                .reached(id -> id.equals(node.self()) ? Long.MAX_VALUE : replication.promisedSequence(id));
    }
}
