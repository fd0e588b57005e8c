package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import io.quorate.runtime.core.LeasePromise;

/**
 * Decides which candidates this node may promise a ballot to. Its {@link LeasePromise} to the current leader forbids
 * supporting other candidates for a while.
 *
 * <p>Invariant: while its lease promise lasts, this node supports only the leader whose ballot it has promised, or the
 * successor to which that leader is transferring leadership.
 */
final class Support {

    private final Acceptor acceptor;
    private final Clock clock;
    private final LeasePromise leasePromise;

    Support(Acceptor acceptor, Clock clock, LeasePromise leasePromise) {
        this.acceptor = acceptor;
        this.clock = clock;
        this.leasePromise = leasePromise;
    }

    /**
     * Whether this node may promise a ballot to {@code candidate}.
     *
     * @param released the ballot of the leader that has named the candidate as its successor, or {@link Ballot#NONE}
     */
    boolean isAllowed(NodeId candidate, long released) {
        long promised = acceptor.promised();
        return !leasePromise.holds(clock.now())
                || released == promised
                || Ballot.node(promised).equals(candidate);
    }
}
