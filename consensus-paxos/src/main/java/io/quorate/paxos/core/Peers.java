package io.quorate.paxos.core;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The progress of each other member, as far as the leader knows. */
final class Peers {

    private static final class Progress {
        /** The sequence number of the newest message that the peer has acknowledged; 0 if there is none. */
        private long seq;

        /**
         * The sequence number of the newest message whose acknowledgement by the peer contained a lease promise: a
         * promise to support no other candidate for some time.
         */
        private long boundSeq;

        private long lastContact;

        /** When the peer was last reported to be alive, without a reply. */
        private long aliveTick;

        private long decided;
        private boolean neverLeads;

        private final Backlog backlog;

        Progress(Backlog backlog, long now) {
            this.backlog = backlog;
            this.lastContact = now;
        }
    }

    private final NodeId self;
    private final int heartbeatTicks;
    private final Map<NodeId, Progress> peers = new TreeMap<>();

    Peers(NodeId self, int heartbeatTicks) {
        this.self = self;
        this.heartbeatTicks = heartbeatTicks;
    }

    Set<NodeId> ids() {
        return peers.keySet();
    }

    /** The backlog of one of the {@link #ids}. */
    Backlog backlog(NodeId peer) {
        return Objects.requireNonNull(peers.get(peer)).backlog;
    }

    /** Whether proposals are held back from this node. */
    boolean hasBacklog(NodeId peer) {
        Progress progress = peers.get(peer);
        return progress != null && !progress.backlog.isEmpty();
    }

    /** Whether proposals are held back from any peer. */
    boolean hasBacklog() {
        for (Progress peer : peers.values()) {
            if (!peer.backlog.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Whether one of the {@link #ids} has replied within the last {@code ticks}. */
    boolean isInContact(NodeId peer, long now, long ticks) {
        return now - Objects.requireNonNull(peers.get(peer)).lastContact <= ticks;
    }

    /** Adds members. A new one counts as having been in contact just now. */
    void add(List<Member> members, long now) {
        for (Member member : members) {
            if (!member.id().equals(self)) {
                peers.computeIfAbsent(member.id(), id -> new Progress(new Backlog(heartbeatTicks), now));
            }
        }
    }

    /** Forgets the nodes that do not belong to {@code configuration}. */
    void keep(Configuration configuration) {
        peers.keySet().removeIf(id -> !configuration.contains(id));
    }

    /**
     * Records a peer's reply, which may arrive late.
     *
     * @param isBound whether the peer promises in it to support no other candidate for long enough to cover this
     *     leader's lease
     */
    void onAccepted(NodeId from, Accepted reply, boolean isBound, long now) {
        Progress progress = peers.get(from);
        if (progress == null) {
            return;
        }
        progress.backlog.link().onReply(reply.seq(), now);
        if (reply.seq() > progress.seq) {
            progress.seq = reply.seq();
            progress.lastContact = now;
            progress.neverLeads = !reply.mayLead();
            // It falls if the peer has restarted with an older state.
            progress.decided = reply.decided();
        }
        if (isBound) {
            progress.boundSeq = Math.max(progress.boundSeq, reply.seq());
        }
        progress.decided = Math.max(progress.decided, reply.decided());
    }

    /** Whether a peer has reported that it never leads. */
    boolean neverLeads(NodeId peer) {
        Progress progress = peers.get(peer);
        return progress != null && progress.neverLeads;
    }

    private long mask(Configuration configuration, boolean own, Predicate<Progress> which) {
        long mask = own ? configuration.quorums().bit(self) : 0;
        for (Map.Entry<NodeId, Progress> peer : peers.entrySet()) {
            if (which.test(peer.getValue())) {
                mask |= configuration.quorums().bit(peer.getKey());
            }
        }
        return mask;
    }

    /** The bit mask of this node and of the voters among these peers. */
    long with(Configuration configuration, Predicate<NodeId> which) {
        long mask = configuration.quorums().bit(self);
        for (NodeId peer : peers.keySet()) {
            mask |= which.test(peer) ? configuration.quorums().bit(peer) : 0;
        }
        return mask;
    }

    /** The bit mask of this node and of the voters that replied within the last {@code ticks}. */
    long inContact(Configuration configuration, long now, long ticks) {
        return mask(configuration, true, peer -> now - peer.lastContact <= ticks);
    }

    /** Whether the peers that replied within the last {@code ticks} can elect without this node. */
    boolean canElect(Configuration configuration, long now, long ticks) {
        long inContact = mask(configuration, false, peer -> now - peer.lastContact <= ticks);
        return configuration.quorums().canPrepare(inContact);
    }

    void onAlive(NodeId peer, long now) {
        Progress progress = peers.get(peer);
        if (progress != null) {
            progress.aliveTick = now;
        }
    }

    /** As {@link #inContact}, and also with the voters that were reported to be alive. */
    long alive(Configuration configuration, long now, long ticks) {
        return mask(configuration, true, peer -> now - Math.max(peer.lastContact, peer.aliveTick) <= ticks);
    }

    /** The bit mask of this node and of the voters that have acknowledged message {@code seq} or a later one. */
    long acknowledged(Configuration configuration, long seq) {
        return mask(configuration, true, peer -> peer.seq >= seq);
    }

    boolean hasAcknowledged(NodeId id, long seq) {
        Progress peer = peers.get(id);
        return peer != null && peer.seq >= seq;
    }

    /**
     * The bit mask of this node and of the voters that have acknowledged message {@code seq} or a later one with a
     * lease promise: a promise to support no other candidate during the lease. Not every acknowledgement contains one.
     */
    long bound(Configuration configuration, long seq) {
        return mask(configuration, true, peer -> peer.boundSeq >= seq);
    }

    /**
     * Whether an accept quorum of the configuration {@code chosen} knows that this configuration is decided. The old
     * members are then no longer needed.
     */
    boolean isKnownToQuorum(Configuration chosen, long ownDecided) {
        long version = chosen.version();
        long mask = mask(chosen, ownDecided >= version, peer -> peer.decided >= version);
        return chosen.quorums().canAccept(mask);
    }

    /**
     * Whether some peer that replied within the last {@code ticks} knows all slots up to {@code position} to be
     * decided.
     */
    boolean isKnown(long position, long now, long ticks) {
        for (Progress peer : peers.values()) {
            if (now - peer.lastContact <= ticks && peer.decided >= position) {
                return true;
            }
        }
        return false;
    }

    /**
     * The lowest slot that some peer does not know to be decided. Only peers that replied within the last {@code ticks}
     * count.
     */
    long wantedFrom(long now, long ticks) {
        long first = Long.MAX_VALUE;
        for (Progress peer : peers.values()) {
            if (now - peer.lastContact <= ticks) {
                first = Math.min(first, peer.decided + 1);
            }
        }
        return first;
    }

    /** The peers whose decided position, as far as it is known here, is below {@code position}. */
    List<NodeId> lacking(long position) {
        List<NodeId> lacking = new ArrayList<>();
        peers.forEach((id, progress) -> {
            if (progress.decided < position) {
                lacking.add(id);
            }
        });
        return lacking;
    }

    /**
     * Picks the next leader: the voter of {@code chosen} with the highest decided position. The voter must have replied
     * recently, know that configuration, and be allowed to lead.
     */
    Optional<NodeId> successor(Configuration chosen, long now, long ticks) {
        NodeId best = null;
        long most = chosen.version() - 1;
        for (Map.Entry<NodeId, Progress> peer : peers.entrySet()) {
            Progress progress = peer.getValue();
            boolean fit = chosen.isVoter(peer.getKey()) && now - progress.lastContact <= ticks && !progress.neverLeads;
            if (fit && progress.decided > most) {
                best = peer.getKey();
                most = progress.decided;
            }
        }
        return Optional.ofNullable(best);
    }

    /**
     * Whether the voters are ready for a change from {@code current} to {@code wanted}: each added voter responds, and
     * knows all slots up to {@code position} to be decided; and the responding voters of {@code wanted} form both a
     * prepare quorum and an accept quorum. A peer responds if it has acknowledged message {@code seq} or a later one,
     * and has replied within the last {@code ticks}.
     */
    boolean areReady(Configuration current, Configuration wanted, long position, long seq, long now, long ticks) {
        for (NodeId voter : wanted.quorums().voters()) {
            if (voter.equals(self) || current.isVoter(voter)) {
                continue;
            }
            Progress peer = peers.get(voter);
            if (peer == null || peer.decided < position || !isResponsive(peer, seq, now, ticks)) {
                return false;
            }
        }
        long mask = mask(wanted, true, peer -> isResponsive(peer, seq, now, ticks));
        return wanted.quorums().canPrepare(mask) && wanted.quorums().canAccept(mask);
    }

    private static boolean isResponsive(Progress peer, long seq, long now, long ticks) {
        return peer.seq >= seq && now - peer.lastContact <= ticks;
    }

    /** The decided position of a peer, as far as it is known; -1 for other nodes. */
    long decidedOf(NodeId peer) {
        Progress progress = peers.get(peer);
        return progress == null ? -1 : progress.decided;
    }

    /** The ticks since a peer last replied to this leader; -1 if it never has. */
    long silence(NodeId peer, long now) {
        Progress progress = peers.get(peer);
        return progress == null || progress.seq == 0 ? -1 : now - progress.lastContact;
    }
}
