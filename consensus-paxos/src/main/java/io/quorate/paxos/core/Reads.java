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
import io.quorate.runtime.core.ForwardedReads;
import io.quorate.runtime.core.HeartbeatPace;
import io.quorate.runtime.core.LeasePromise;
import io.quorate.runtime.core.WaitingFollowers.Answer;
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
    private final HeartbeatPace pace;
    private final ForwardedReads forwarded;
    private final QuorumReads quorumReads = new QuorumReads();

    /** @param bootId a random number that distinguishes this boot of the node from others */
    Reads(
            NodeState node,
            KnownLeader leader,
            LeasePromise leasePromise,
            HeartbeatPace pace,
            Duration tick,
            long bootId) {
        this.node = node;
        this.config = node.config();
        this.clock = node.clock();
        this.leader = leader;
        this.leasePromise = leasePromise;
        this.tick = tick;
        this.bootId = bootId;
        this.pace = pace;
        this.forwarded = new ForwardedReads(node.self());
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
            forward(id, leader.id().get(), effects);
        } else {
            effects.refuse(id, leader.notLeader());
        }
    }

    private void forward(long id, NodeId asked, Effects<PaxosMessage> effects) {
        long promised = node.acceptor().promised();
        forwarded.add(id, asked, promised, clock.now() + 2L * node.contactTicks());
        ReadIndex request = new ReadIndex(bootId, id, promised, clock.isFarFromVoters());
        effects.send(asked, request);
        Quorums quorums = node.configurations().current().quorums();
        if (clock.isFarFromVoters() && !quorums.canAccept(quorums.bit(asked) | quorums.bit(node.self()))) {
            for (NodeId voter : quorums.voters()) {
                if (!voter.equals(asked) && !voter.equals(node.self())) {
                    effects.send(voter, request);
                }
            }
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
        long promised = node.acceptor().promised();
        if (leading == null) {
            effects.send(from, new ReadIndexReply(request.bootId(), request.id(), -1, promised, 0, 0));
            return;
        }
        Answer answer = request.promised() == promised
                ? leading.followers().onRead(from, request.takesProvisional(), clock.now(), effects)
                : Answer.NONE;
        ReadRounds.Reader reader = new ReadRounds.Reader(request.id(), Optional.of(from), request.bootId());
        long index = leading.followers().readIndex();
        switch (answer) {
            case CONFIRMED -> {
                finish(reader, index, effects);
                pace.busy(clock.now());
            }
            case PROVISIONAL -> {
                long version = leading.configuration().version();
                effects.send(from, new ReadIndexReply(request.bootId(), request.id(), -1, promised, index, version));
                leading.addRead(reader);
            }
            case NONE -> leading.addRead(reader);
        }
    }

    void onReadIndexReply(NodeId from, ReadIndexReply reply, Effects<PaxosMessage> effects) {
        if (reply.bootId() != bootId) {
            return;
        }
        if (reply.position() >= 0) {
            if (forwarded.end(reply.id())) {
                node.learner().observeDecided(reply.position());
                effects.releaseRead(reply.id(), reply.position());
            }
        } else if (forwarded.onUnconfirmed(
                reply.id(), from, reply.promised(), reply.provisional(), reply.configuration())) {
            effects.refuse(reply.id(), leader.notLeader());
        }
    }

    private void readFromQuorum(long id, Effects<PaxosMessage> effects) {
        Configuration current = node.configurations().current();
        Quorums quorums = current.quorums();
        quorumReads.askedQuorum(id, clock.now() + node.contactTicks() + clock.roundTripTicks(), current);
        for (NodeId voter : quorums.voters()) {
            if (!voter.equals(node.self())) {
                effects.send(voter, new QuorumRead(bootId, id));
            }
        }
        if (node.isVoter()) {
            quorumReads.add(node.self(), new QuorumReadReply(bootId, id, newestAccepted()));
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
            quorumReads.add(from, reply);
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
        forwarded.expire(clock.now()).forEach(id -> effects.refuse(id, leader.notLeader()));
        quorumReads.expireQuorumReads(clock.now()).forEach(id -> readFromLeader(id, effects));
    }

    boolean isEmpty() {
        return forwarded.isEmpty() && quorumReads.isEmpty();
    }

    /** Refuses the reads that wait for the previous leader. */
    void leaderIsGone(Effects<PaxosMessage> effects) {
        forwarded.drain().forEach(id -> effects.refuse(id, leader.notLeader()));
    }

    /**
     * Releases each read whose index this node has confirmed with a quorum itself, once this node has decided all slots
     * up to that index.
     */
    void release(Effects<PaxosMessage> effects) {
        if (forwarded.hasProvisional()) {
            Configuration current = node.configurations().current();
            forwarded.release(
                    node.learner().decided(),
                    current.version(),
                    witnesses -> current.quorums().canAccept(current.mask(witnesses)),
                    effects);
        }
        List<Long> again = quorumReads.release(
                node.learner().decided(), node.configurations().current(), effects::releaseRead);
        again.forEach(id -> readFromQuorum(id, effects));
    }
}
