package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Learned;
import io.quorate.paxos.core.PaxosMessage.Probe;
import io.quorate.paxos.core.PaxosMessage.ProbeReply;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.ElectionBackoff;
import io.quorate.runtime.core.Priority;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Decides when this node starts phase 1: after an election timeout without a leader, and only if a prepare quorum
 * grants its {@link Probe}, which works like Raft's pre-vote. The timeout counts from the last message of a leader or
 * candidate, and backs off while elections fail.
 */
final class ElectionTimer {

    private static final int BACK_OFF_LOG2_MAX = 8;

    private final NodeState node;
    private final PaxosConfig config;
    private final Clock clock;
    private final KnownLeader leader;
    private final Support support;
    private final SplittableRandom random;
    private final ElectionBackoff backoff = new ElectionBackoff();

    private long electionAt;

    /** Until this tick, a candidate that has this node's promise counts as active. */
    private long candidateExpiresAt;

    private int announcements;
    private long highestSeen;
    private long probing;
    private Configuration probed;
    private long probeGrants;

    ElectionTimer(NodeState node, KnownLeader leader, Support support, SplittableRandom random) {
        this.node = node;
        this.config = node.config();
        this.clock = node.clock();
        this.leader = leader;
        this.support = support;
        this.random = random;
        this.probed = node.configurations().current();
    }

    boolean isProbing() {
        return probing != Ballot.NONE;
    }

    /** The voters that have not granted this node's {@link Probe} (its pre-vote request). */
    List<NodeId> silent() {
        return probed.quorums().missing(probeGrants);
    }

    /** Records a ballot that another node has used or promised. */
    void observeBallot(long ballot) {
        highestSeen = Math.max(highestSeen, ballot);
    }

    /** A ballot of this node's own, above all ballots that it has seen. */
    long nextBallot() {
        return Ballot.after(Math.max(highestSeen, node.acceptor().promised()), node.self());
    }

    /** The number of upcoming ticks in which this timer has nothing to do, unless a message arrives. */
    long quietTicks() {

        long most = 2L * config.heartbeatTicks();
        return Math.max(0, Math.min(most, electionAt - clock.now() - 1));
    }

    /**
     * Handles a tick while this node neither leads nor prepares.
     *
     * @return whether this node may start phase 1 now
     */
    boolean onTick(Effects<PaxosMessage> effects) {
        if (!node.acceptor().isPromiseDurable()) {
            // Postpone the election: the candidate that this node has promised is waiting for that
            // promise to be synced, and a ballot of this node's own would wait for the same disk.
            electionAt++;
        } else if (clock.now() >= electionAt) {
            if (!node.isVoter() || !node.mayLead()) {
                leader.forget();
                probing = Ballot.NONE;
                announcePosition(effects);
            } else if (support.isAllowed(node.self(), Ballot.NONE)) {
                probe(effects);
                return isSupported();
            }
        }
        return false;
    }

    /** A repeated probe has the same ballot, so a reply counts however late it is. */
    private void probe(Effects<PaxosMessage> effects) {
        leader.forget();
        restart();
        probing = nextBallot();
        probed = node.configurations().current();
        Quorums quorums = probed.quorums();
        probeGrants = quorums.bit(node.self());

        for (NodeId voter : quorums.voters()) {
            if (!voter.equals(node.self())) {
                effects.send(voter, new Probe(probing, probed.version()));
            }
        }
    }

    private boolean isSupported() {
        return probed.quorums().canPrepare(probeGrants) && support.isAllowed(node.self(), Ballot.NONE);
    }

    /**
     * Ends the election timeout now.
     *
     * @return whether this node may start phase 1 now
     */
    boolean expire(Effects<PaxosMessage> effects) {
        electionAt = clock.now();
        return onTick(effects);
    }

    /** Called when this node promises a new ballot, its own or another's. */
    void onElection() {
        backoff.onElection();
    }

    /** Called when the leader, which may be this node, has got values chosen. */
    void onLeaderWorks() {
        backoff.reset();
    }

    /** The shortest election timeout at present, in ticks. */
    long timeoutTicks() {
        return backoff.lengthen(node.contactTicks());
    }

    /**
     * Restarts the election timeout if no leader is known. Called for each {@code Prepare} of the promised ballot,
     * which shows that its candidate is still running phase 1.
     */
    void onPrepare() {
        if (leader.id().isEmpty()) {
            candidateExpiresAt = clock.now() + node.contactTicks();
            restart();
        }
    }

    /**
     * The candidate that has this node's promise has become the leader, and is down, so nothing is left to wait for.
     */
    void onLeaderDown() {
        candidateExpiresAt = clock.now();
    }

    /** @param isPreparing whether this node is a candidate itself */
    void onProbe(NodeId from, Probe probe, boolean isPreparing, Effects<PaxosMessage> effects) {
        long promised = node.acceptor().promised();
        boolean awaitsCandidate = isPreparing
                || (clock.now() < candidateExpiresAt && !Ballot.node(promised).equals(from));
        boolean granted = !leader.isActive()
                && !awaitsCandidate
                && support.isAllowed(from, Ballot.NONE)
                && probe.ballot() > promised
                && probe.era() >= node.configurations().current().version();
        effects.send(
                from,
                new ProbeReply(probe.ballot(), granted, promised, node.learner().decided()));
    }

    /**
     * Counts the reply to a probe.
     *
     * @return whether this node may start phase 1 now
     */
    boolean onProbeReply(NodeId from, ProbeReply reply) {
        observeBallot(reply.promised());
        node.learner().observeDecided(reply.decided());
        if (probing == Ballot.NONE || reply.ballot() != probing || !reply.granted()) {
            return false;
        }
        probeGrants |= probed.quorums().bit(from);
        return node.mayLead() && isSupported();
    }

    /**
     * Sends this node's decided position to the voters, with exponential back-off. A node that may not lead does this
     * instead of starting an election: it may be the only node that knows the newest configuration, and the voters must
     * find out that they are behind.
     */
    private void announcePosition(Effects<PaxosMessage> effects) {
        for (NodeId voter : node.configurations().current().quorums().voters()) {
            if (!voter.equals(node.self())) {
                effects.send(voter, new Learned(List.of(), node.learner().decided()));
            }
        }
        announcements = Math.min(announcements + 1, BACK_OFF_LOG2_MAX);
        electionAt = clock.now() + ((long) config.electionTicks() << announcements);
    }

    /**
     * Ends any probe, and restarts the election timeout. The timeout is random, so that nodes rarely campaign at the
     * same moment, and longer for a lower priority.
     */
    void restart() {
        probing = Ballot.NONE;
        announcements = 0;
        long drawn = (long) node.contactTicks() + random.nextInt(node.contactTicks() + 1);
        electionAt = clock.now() + backoff.lengthen(Priority.electionTicks(drawn, config.priority()));
    }

    /**
     * Draws how many ticks a leader waits, after a voter has rejected its ballot, before it runs phase 1 again. The
     * delay is random, so that two leaders rarely act at the same moment.
     */
    long drawPause() {
        int half = Math.max(1, node.contactTicks() / 2);
        return (long) half + random.nextInt(half + 1);
    }
}
