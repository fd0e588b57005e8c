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

/** The reads that this node has received from its clients and from other nodes. */
final class Reads {

    private final NodeState node;
    private final PaxosConfig config;
    private final Clock clock;
    private final KnownLeader leader;
    private final LeasePromise leasePromise;
    private final Duration tick;
    private final long life;
    private final PeerReads peerReads = new PeerReads();

    /**
     * @param life a number that distinguishes this life of the node from its others
     */
    Reads(NodeState node, KnownLeader leader, LeasePromise leasePromise, Duration tick, long life) {
        this.node = node;
        this.config = node.config();
        this.clock = node.clock();
        this.leader = leader;
        this.leasePromise = leasePromise;
        this.tick = tick;
        this.life = life;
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
            // The leader's answer is fresh enough for every mode.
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
            leading.reads().add(new ReadRounds.Reader(id, Optional.empty(), life));
        } else if (leader.id().isPresent() && leader.isActive()) {
            peerReads.askedLeader(id, clock.now() + 2L * config.electionTicks());
            effects.send(leader.id().get(), new ReadIndex(life, id));
        } else {
            effects.refuse(id, leader.notLeader());
        }
    }

    /** Answers a read with its position, or refuses it if that is -1. */
    void answer(ReadRounds.Reader reader, long position, Effects<PaxosMessage> effects) {
        if (reader.asker().isPresent()) {
            ReadIndexReply reply = new ReadIndexReply(reader.life(), reader.id(), position);
            effects.send(reader.asker().get(), reply);
        } else if (position < 0) {
            effects.refuse(reader.id(), leader.notLeader());
        } else {
            effects.releaseRead(reader.id(), position);
        }
    }

    void onReadIndex(NodeId from, ReadIndex ask, Effects<PaxosMessage> effects) {
        Leadership leading = leader.own().orElse(null);
        ReadRounds.Reader reader = new ReadRounds.Reader(ask.id(), Optional.of(from), ask.life());
        if (leading == null) {
            answer(reader, -1, effects);
        } else {
            leading.reads().add(reader);
        }
    }

    void onReadIndexReply(NodeId from, ReadIndexReply reply, Effects<PaxosMessage> effects) {
        if (reply.life() != life || !peerReads.endLeaderRead(reply.id())) {
            return;
        }
        node.learner().heardOf(reply.position());
        ReadRounds.Reader reader = new ReadRounds.Reader(reply.id(), Optional.empty(), life);
        answer(reader, reply.position(), effects);
    }

    private void readFromQuorum(long id, Effects<PaxosMessage> effects) {
        Configuration current = node.configurations().current();
        Quorums quorums = current.quorums();
        peerReads.askedQuorum(id, clock.now() + config.electionTicks(), current);
        for (NodeId voter : quorums.voters()) {
            if (!voter.equals(node.self())) {
                effects.send(voter, new QuorumRead(life, id));
            }
        }
        if (node.isVoter()) {
            peerReads.add(node.self(), new QuorumReadReply(life, id, newestAccepted()));
        }
    }

    private long newestAccepted() {
        return Math.max(node.acceptor().slots().newest(), node.learner().decided());
    }

    void onQuorumRead(NodeId from, QuorumRead ask, Effects<PaxosMessage> effects) {
        effects.send(from, new QuorumReadReply(ask.life(), ask.id(), newestAccepted()));
    }

    void onQuorumReadReply(NodeId from, QuorumReadReply reply, Effects<PaxosMessage> effects) {
        if (reply.life() == life) {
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

    /** Whether this node has heard from the leader, or as the leader from a quorum. */
    private boolean hadContactWithin(long ticks) {
        Leadership leading = leader.own().orElse(null);
        return leading != null
                ? leading.reachesQuorum(clock.now(), ticks)
                : leader.id().isPresent() && leader.silence() <= ticks;
    }

    void tick(Effects<PaxosMessage> effects) {
        peerReads
                .expireLeaderReads(clock.now())
                .forEach(id -> effects.refuse(id, leader.notLeader()));
        peerReads.expireQuorumReads(clock.now()).forEach(id -> readFromLeader(id, effects));
    }

    boolean isEmpty() {
        return peerReads.isEmpty();
    }

    /** The last leader will not answer any more. */
    void leaderIsGone(Effects<PaxosMessage> effects) {
        peerReads.drainLeaderReads().forEach(id -> effects.refuse(id, leader.notLeader()));
    }

    /** Answers the quorum reads whose slots are decided. */
    void release(Effects<PaxosMessage> effects) {
        List<Long> again =
                peerReads.release(
                        node.learner().decided(),
                        node.configurations().current(),
                        effects::releaseRead);
        again.forEach(id -> readFromQuorum(id, effects));
    }
}
