package io.quorate.runtime.node;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides from which peers a replica accepts messages, so that no group relies on data that a node has deleted.
 * Thread-safe.
 *
 * <ul>
 *   <li>A replica accepts only messages of its own {@link Lineage}. Each founder (initial member) counts on its own how
 *       often the group was added ({@link Lineage#life}), so the counts can differ. A founder that has accepted no
 *       message yet therefore adopts a peer's higher count. It first waits, since its application may be about to
 *       remove and add it once more: it would then count higher than its peers, and could never return to a life in
 *       which it took part.
 *   <li>A founder sends nothing until its {@link GroupBootstrap} allows it, or a founder that was allowed to has sent
 *       it a message.
 *   <li>A founder takes part once half of the founders have acknowledged its node's boot. If the node has lost earlier
 *       data, one of them detects that.
 *   <li>A founder without a backup does not begin while another founder says that it has one.
 *   <li>A replica that has joined may be the successor of a removed replica on the same node, and does not know what
 *       that replica promised. Until it has caught up, it ignores peers whose decided position is below its join
 *       position: they may still mistake it for the removed one.
 * </ul>
 */
final class PeerAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(PeerAdmission.class);

    /** How long a founder hears of a later life before it adopts that. */
    static final int ADOPTION_TICKS = 5 * PeerNode.SILENT_TICKS;

    private static final long NEVER = Long.MAX_VALUE;

    private final int group;
    private final GroupCatalog catalog;
    private final PeerNodes peers;
    private final Founding founding;
    private final BooleanSupplier isRestored;
    private final GroupBootstrap bootstrap;

    /** The peers whose last message came from a group with other founders. */
    private final Set<NodeId> strangers = ConcurrentHashMap.newKeySet();

    private volatile Lineage lineage;
    private volatile boolean hasMet;
    private volatile boolean hasBegun;
    private volatile long joinedAt;

    /** The latest life that the replica has heard of before it has met a peer, or else its own. */
    private volatile Lineage latest;

    /** The tick from which the replica adopts a later life, even if it hears no more of it. */
    private volatile long adoptionTick = NEVER;

    private volatile boolean hasWarned;
    private volatile boolean isClosed;

    PeerAdmission(StoredReplica replica, GroupCatalog catalog, PeerNodes peers, GroupBootstrap.Policy policy) {
        this.bootstrap = new GroupBootstrap(replica, policy, peers);
        this.group = replica.group();
        this.catalog = catalog;
        this.peers = peers;
        this.founding = replica.founding();
        this.isRestored = () -> GroupRestore.isRestored(replica);
        this.lineage = replica.lineage();
        this.latest = lineage;
        this.hasMet = replica.hasMet();
        this.joinedAt = replica.joinedAt();
    }

    Lineage lineage() {
        return lineage;
    }

    boolean hasMet() {
        return hasMet;
    }

    long joinedAt() {
        return joinedAt;
    }

    GroupBootstrap bootstrap() {
        return bootstrap;
    }

    /** Whether the replica has met its group, or may begin it. Once true, it stays true. */
    boolean hasBegun() {
        return hasMet || hasBegun;
    }

    /**
     * Lets the replica begin its group.
     *
     * @param decidesAlone whether it needs no message for that. Its lineage is then final at once
     */
    synchronized void begin(boolean decidesAlone) {
        if (decidesAlone && !hasMet) {
            store(replica -> replica.havingMet(lineage));
            hasMet = true;
        }
        hasBegun = true;
    }

    boolean maySendTo(NodeId peer) {
        return peers.knowsThisBoot(peer)
                && (hasMet || (adoptionTick == NEVER ? hasBegun && isEstablished() : meet(latest)));
    }

    private boolean isEstablished() {
        List<Member> founders = founding.members();
        return founders.stream()
                                .filter(founder -> peers.knowsThisBoot(founder.id()))
                                .count()
                        >= founders.size() / 2
                && founders.stream().map(Member::id).noneMatch(this::hasMissingBackup);
    }

    private boolean hasMissingBackup(NodeId peer) {
        return peers.isRestoring(peer, group) && !isRestored.getAsBoolean();
    }

    /** Names the voters that a new replica waits for, and those that did not begin like it. */
    List<Concern> concerns(EngineStatus status) {
        // Followers do not hear from each other, and so would never learn that one was put right.
        if (status.leader().isPresent() && !status.leading()) {
            strangers.clear();
        }
        List<Concern> concerns = status.membership().members().stream()
                .map(Member::id)
                .filter(peer -> hasMissingBackup(peer) || strangers.contains(peer))
                .map(this::concernAbout)
                .toList();
        return concerns.isEmpty() ? whyNotBegun().stream().toList() : concerns;
    }

    Optional<Concern> whyNotBegun() {
        return hasBegun() ? Optional.empty() : bootstrap.concern();
    }

    private Concern concernAbout(NodeId peer) {
        if (hasMissingBackup(peer)) {
            return new Concern(
                    "founding",
                    "node %s has a restored backup for group %s, and node %s %s"
                            .formatted(
                                    peer,
                                    group,
                                    peers.self(),
                                    hasMet ? "runs that group without it" : "waits, since it has none"),
                    "to use the backup, destroy the group on the nodes without it, restore it there, and add it again",
                    "");
        }
        return new Concern(
                "other-history",
                "group %s did not begin with the same backup, members and engine on the nodes %s and %s, which have separate data"
                        .formatted(group, peers.self(), peer),
                "destroy the wrong replica; an initial member then adds it like the others, and any other node joins",
                "");
    }

    /** Notes a voter's answer to a {@link Rollcall}. */
    void onAdded(NodeId voter, NodeMessage.Added.Entry theirs) {
        if (theirs.lineage().founders() == lineage.founders()) {
            strangers.remove(voter);
            bootstrap.onAdded(voter, theirs);
        } else {
            refuse(voter, theirs.lineage());
        }
    }

    /**
     * Whether the replica accepts this message from a peer.
     *
     * @param applied returns the replica's applied position
     */
    boolean admits(NodeId from, GroupFrame frame, LongSupplier applied) {
        if (!hasMet && !meet(frame.lineage())) {
            return refuse(from, frame.lineage());
        }
        if (!frame.lineage().equals(lineage)) {
            return refuse(from, frame.lineage());
        }
        strangers.remove(from);
        return !isJoining(applied) || frame.decided() >= joinedAt;
    }

    private synchronized boolean meet(Lineage theirs) {
        if (!hasMet && theirs.founders() == lineage.founders() && mayEnter(theirs) && isEstablished()) {
            store(replica -> replica.havingMet(latest));
            lineage = latest;
            hasMet = true;
        }
        return hasMet;
    }

    /** A replica that has heard of a later life keeps out of its own, which is over. */
    private boolean mayEnter(Lineage theirs) {
        if (theirs.life() > latest.life()) {
            latest = theirs;
            adoptionTick = Math.min(adoptionTick, peers.ticks() + ADOPTION_TICKS);
        }
        return adoptionTick == NEVER ? theirs.equals(lineage) : peers.ticks() >= adoptionTick;
    }

    private boolean refuse(NodeId from, Lineage theirs) {
        if (theirs.founders() != lineage.founders()) {
            strangers.add(from);
        }
        boolean isLater = hasMet && theirs.founders() == lineage.founders() && theirs.life() > lineage.life();

        if (!hasWarned && (isLater || theirs.founders() != lineage.founders())) {
            hasWarned = true;
            LOG.warn(
                    "node {} ignores the group {} of node {}, which {}",
                    peers.self(),
                    group,
                    from,
                    isLater ? describeLaterLife(from) : describeOtherFounders());
        }
        return false;
    }

    private static String describeLaterLife(NodeId from) {
        return "was destroyed and added again there. If this group should go on, take node "
                + from
                + " out of its members, and let that node destroy it and join. Only if it was meant to end, destroy it here too, which deletes its data";
    }

    private String describeOtherFounders() {
        return "did not begin as here, with the engine "
                + founding.engine()
                + " and the members "
                + founding.members().stream().map(Member::id).toList()
                + ", and from the same backup or none. These are two groups, with separate data. Destroy the wrong one; an initial member then adds it like the others, and any other node joins";
    }

    /** Whether the replica has joined a running group, and has not yet applied the position at which it joined. */
    boolean isJoining(LongSupplier applied) {
        if (joinedAt > 0 && applied.getAsLong() >= joinedAt) {
            store(StoredReplica::caughtUp);
            joinedAt = 0;
        }
        return joinedAt > 0;
    }

    /**
     * Updates the group's entry in the catalog, unless the replica is closed: a late message must not change a later
     * group with the same number.
     */
    private void store(UnaryOperator<StoredReplica> change) {
        catalog.update(group, replica -> {
            if (isClosed) {
                throw new ConsensusError.Closed().asException();
            }
            return change.apply(replica);
        });
    }

    void close() {
        isClosed = true;
    }
}
