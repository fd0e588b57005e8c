package io.quorate.runtime.node;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whose messages a replica takes, so that no group counts on data that a node has deleted.
 * Thread-safe.
 *
 * <ul>
 *   <li>Only those of its own {@link Lineage}. Founders count their lives on their own, so one that
 *       has met nobody yet takes on a later life.
 *   <li>A founder takes part once half of the founders have acknowledged its node's boot. If the
 *       node had other data before, one of them knows.
 *   <li>A replica that has joined may have an earlier one on the same node, whose promises it does
 *       not know. Until it has caught up, it ignores the peers that may still take it for that one.
 * </ul>
 */
final class Admission {
    private static final Logger LOG = LoggerFactory.getLogger(Admission.class);

    private final int group;
    private final Catalog catalog;
    private final PeerNodes peers;
    private final List<Member> founders;
    private volatile Lineage lineage;
    private volatile boolean hasMet;
    private volatile long joinedAt;

    private volatile boolean hasWarned;

    Admission(StoredReplica replica, Catalog catalog, PeerNodes peers) {
        this.group = replica.group();
        this.catalog = catalog;
        this.peers = peers;
        this.founders = replica.founding().members();
        this.lineage = replica.lineage();
        this.hasMet = replica.hasMet();
        this.joinedAt = replica.joinedAt();
    }

    Lineage lineage() {
        return lineage;
    }

    boolean hasMet() {
        return hasMet;
    }

    boolean maySendTo(NodeId peer) {
        return peers.knowsThisBoot(peer) && (hasMet || isEstablished());
    }

    private boolean isEstablished() {
        return founders.stream().filter(founder -> peers.knowsThisBoot(founder.id())).count()
                >= founders.size() / 2;
    }

    /**
     * @param applied returns the replica's applied position
     */
    boolean admits(NodeId from, Frame frame, LongSupplier applied) {
        if (!hasMet && !meet(frame.lineage())) {
            return refuse(from, frame.lineage());
        }
        if (!frame.lineage().equals(lineage)) {
            return refuse(from, frame.lineage());
        }
        return !isJoining(applied) || frame.decided() >= joinedAt;
    }

    private synchronized boolean meet(Lineage theirs) {
        if (!hasMet
                && theirs.founders() == lineage.founders()
                && theirs.life() >= lineage.life()
                && isEstablished()) {
            catalog.update(group, replica -> replica.havingMet(theirs));
            lineage = theirs;
            hasMet = true;
        }
        return hasMet;
    }

    private boolean refuse(NodeId from, Lineage theirs) {
        boolean isLater =
                hasMet && theirs.founders() == lineage.founders() && theirs.life() > lineage.life();

        if (!hasWarned && (isLater || theirs.founders() != lineage.founders())) {
            hasWarned = true;
            LOG.warn(
                    "node {} ignores the group {} of node {}, which {}",
                    peers.self(),
                    group,
                    from,
                    isLater
                            ? "was removed there and added again; do the same here, or else remove that node from the members and let it join"
                            : "began with other members or another engine; add it with the same ones on all members");
        }
        return false;
    }

    /** Whether the replica has joined, and has not applied the position at which it did. */
    boolean isJoining(LongSupplier applied) {
        if (joinedAt > 0 && applied.getAsLong() >= joinedAt) {
            catalog.update(group, StoredReplica::caughtUp);
            joinedAt = 0;
        }
        return joinedAt > 0;
    }
}
