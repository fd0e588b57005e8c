package io.quorate.paxos.core;

import io.quorate.api.Capability;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.paxos.core.PaxosMessage.QuorumRead;
import io.quorate.paxos.core.PaxosMessage.QuorumReadReply;
import io.quorate.paxos.core.PaxosMessage.ReadIndex;
import io.quorate.paxos.core.PaxosMessage.ReadIndexReply;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.HeartbeatPace;
import io.quorate.runtime.core.LeasePromise;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Serves the reads of this node's clients in every mode, and the read requests of other nodes. */
final class Reads {

    private final NodeState node;
    private final PaxosConfig config;
    private final Clock clock;
    private final KnownLeader leader;
    private final LeasePromise leasePromise;
    private final Duration tick;
    private final long bootId;
    private final PeerReads peerReads = new PeerReads();

    /** @param bootId a random number that distinguishes this boot of the node from others */
    Reads(NodeState node, KnownLeader leader, LeasePromise leasePromise, Duration tick, long bootId) {
        this.node = node;
        this.config = node.config();
        this.clock = node.clock();
        this.leader = leader;
        this.leasePromise = leasePromise;
        this.tick = tick;
        this.bootId = bootId;
    }

    void onRequested(long id, ReadMode mode, Effects<PaxosMessage> effects) {
        if (mode instanceof ReadMode.Stale stale) {
            readStale(id, stale, effects);
        } else if (mode instanceof ReadMode.Quorum) {
            readFromQuorum(id, effects);
        } else if (mode instanceof ReadMode.Lease && config.leasePercent() == 0) {
            effects.refuse(id, new ConsensusError.Unsupported("paxos", Capability.LEASE_READ));
        } else if (mode instanceof ReadMode.Lease && releaseUnderLease(id, effects)) {
            return;
        } else {
            // The leader's read index is fresh enough for every mode.
            readFromLeader(id, effects);
        }
    }

    private boolean releaseUnderLease(long id, Effects<PaxosMessage> effects) {
        Leadership leading = leader.own().orElse(null);
        long since = leading == null ? -1 : leading.leasedSince();
        if (leading == null || since < 0) {
            return false;
        }
        long position = Math.max(leading.committed(), node.learner().decided());
        effects.releaseLeasedRead(id, position, since, leasePromise.leaseNanos());
        return true;
    }

    private void readFromLeader(long id, Effects<PaxosMessage> effects) {
        Leadership leading = leader.own().orElse(null);
        if (leading != null) {
            leading.addRead(new ReadRounds.Reader(id, Optional.empty(), bootId));
        } else if (leader.id().isPresent() && leader.isActive()) {
            peerReads.askedLeader(id, clock.now() + 2L * node.contactTicks());
            effects.send(leader.id().get(), new ReadIndex(bootId, id));
        } else {
            effects.refuse(id, leader.notLeader());
        }
    }

    /** Completes a read with its read index, or refuses it if that is -1. */
    void finish(ReadRounds.Reader reader, long position, Effects<PaxosMessage> effects) {
        if (reader.requester().isPresent()) {
            ReadIndexReply reply = new ReadIndexReply(reader.bootId(), reader.id(), position);
            effects.send(reader.requester().get(), reply);
        } else if (position < 0) {
            effects.refuse(reader.id(), leader.notLeader());
        } else {
            effects.releaseRead(reader.id(), position);
        }
    }

    void onReadIndex(NodeId from, ReadIndex request, Effects<PaxosMessage> effects) {
        Leadership leading = leader.own().orElse(null);
        ReadRounds.Reader reader = new ReadRounds.Reader(request.id(), Optional.of(from), request.bootId());
        if (leading == null) {
            finish(reader, -1, effects);
        } else {
            leading.addRead(reader);
        }
    }

    void onReadIndexReply(NodeId from, ReadIndexReply reply, Effects<PaxosMessage> effects) {
        if (reply.bootId() != bootId || !peerReads.endLeaderRead(reply.id())) {
            return;
        }
        node.learner().observeDecided(reply.position());
        ReadRounds.Reader reader = new ReadRounds.Reader(reply.id(), Optional.empty(), bootId);
        finish(reader, reply.position(), effects);
    }

    private void readFromQuorum(long id, Effects<PaxosMessage> effects) {
        Configuration current = node.configurations().current();
        Quorums quorums = current.quorums();
        peerReads.askedQuorum(id, clock.now() + node.contactTicks() + clock.roundTripTicks(), current);
        for (NodeId voter : quorums.voters()) {
            if (!voter.equals(node.self())) {
                effects.send(voter, new QuorumRead(bootId, id));
            }
        }
        if (node.isVoter()) {
            peerReads.add(node.self(), new QuorumReadReply(bootId, id, newestAccepted()));
        }
    }

    private long newestAccepted() {
        return Math.max(node.acceptor().slots().newest(), node.learner().decided());
    }

    void onQuorumRead(NodeId from, QuorumRead request, Effects<PaxosMessage> effects) {
        leader.own().ifPresent(Leadership::announcePromptly);
        effects.send(from, new QuorumReadReply(request.bootId(), request.id(), newestAccepted()));
    }

    void onQuorumReadReply(NodeId from, QuorumReadReply reply, Effects<PaxosMessage> effects) {
        if (reply.bootId() == bootId) {
            peerReads.add(from, reply);
        }
    }

    private void readStale(long id, ReadMode.Stale stale, Effects<PaxosMessage> effects) {
        if (hadContactWithin(stale.bound().dividedBy(tick))) {
            effects.releaseRead(id, node.learner().applied());
        } else if (hadContactWithin(HeartbeatPace.idleSilenceTicks(config.heartbeatTicks()))) {
            readFromLeader(id, effects);
        } else {
            effects.refuse(id, leader.notLeader());
        }
    }

    /** Whether this node had contact with the leader, or as the leader with an accept quorum, within {@code ticks}. */
    private boolean hadContactWithin(long ticks) {
        Leadership leading = leader.own().orElse(null);
        return leading != null
                ? leading.reachesQuorum(clock.now(), ticks)
                : leader.id().isPresent() && leader.silence() <= ticks;
    }

    void tick(Effects<PaxosMessage> effects) {
        peerReads.expireLeaderReads(clock.now()).forEach(id -> effects.refuse(id, leader.notLeader()));
        peerReads.expireQuorumReads(clock.now()).forEach(id -> readFromLeader(id, effects));
    }

    boolean isEmpty() {
        return peerReads.isEmpty();
    }

    /** Refuses the reads that wait for the previous leader. */
    void leaderIsGone(Effects<PaxosMessage> effects) {
        peerReads.drainLeaderReads().forEach(id -> effects.refuse(id, leader.notLeader()));
    }

    /**
     * Releases each read that asked a quorum for its read index, once this node has decided all slots up to that index.
     */
    void release(Effects<PaxosMessage> effects) {
        List<Long> again = peerReads.release(
                node.learner().decided(), node.configurations().current(), effects::releaseRead);
        again.forEach(id -> readFromQuorum(id, effects));
    }
}
