package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.CoreFactory.CoreContext;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.LeasePromise;
import io.quorate.runtime.core.TakeoverPause;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of one node that its roles share. Every change of term, role, log and commit index happens here:
 *
 * <ul>
 *   <li>any role to follower: a newer term is seen, or a leader of this term
 *   <li>follower to pre-candidate, or to candidate if pre-vote is off: the election timeout expires
 *   <li>pre-candidate to candidate: it wins the pre-vote
 *   <li>follower to candidate: the leader sends {@code TimeoutNow}
 *   <li>candidate to leader: it wins the election
 *   <li>leader to follower of the same term: it loses contact with a majority, its disk makes no progress, or it is no
 *       longer a member
 * </ul>
 *
 * <p>Invariant: the commit index never falls.
 */
final class RaftNode {

    private final NodeId self;
    private final RaftConfig config;
    private final Duration tick;
    private final long bootId;
    private final List<Member> initialMembers;
    private final Journal journal = new Journal();
    private final Terms terms = new Terms(journal);
    private final Loads loads = new Loads();
    private final TakeoverPause takeoverPause;
    private final TransferOutcome transferOutcome;
    private final RaftLog log;
    private final Decisions decisions;
    private final Configurations configurations;
    private final SnapshotTracker snapshots;
    private final LeasePromise leasePromise;
    private final ElectionTimeout electionTimeout;
    private final Eligibility eligibility;

    private Role role;
    private long commitIndex;
    private long now;
    private int roundTripTicks;
    private final Map<NodeId, Integer> peerRoundTripTicks = new TreeMap<>();

    RaftNode(CoreContext context, RaftConfig config, Configuration initial) {
        this.self = context.self();
        this.config = config;
        this.tick = context.tick();
        this.bootId = context.seed() | 1;
        this.initialMembers = initial.members();
        this.takeoverPause = new TakeoverPause(config.timing().electionTicksMin());
        this.transferOutcome = new TransferOutcome(takeoverPause);
        this.log = new RaftLog(journal, config.retention().cachedBytesMax());
        this.configurations = new Configurations(initial);
        this.decisions = new Decisions(log, loads, configurations, config.flow().applyAheadBytesMax());
        this.snapshots = new SnapshotTracker(config, log, loads, configurations, terms, decisions);
        this.leasePromise = new LeasePromise(
                tick, config.timing().electionTicksMin(), config.elections().leasePercent());
        this.electionTimeout = new ElectionTimeout(config, context.seed());
        this.eligibility = new Eligibility(this, configurations);
        this.role = new Follower(this, Optional.empty());
    }

    // ---- its parts ----

    NodeId self() {
        return self;
    }

    RaftConfig config() {
        return config;
    }

    RaftLog log() {
        return log;
    }

    Journal journal() {
        return journal;
    }

    Terms terms() {
        return terms;
    }

    Loads loads() {
        return loads;
    }

    Decisions decisions() {
        return decisions;
    }

    Configurations configurations() {
        return configurations;
    }

    SnapshotTracker snapshots() {
        return snapshots;
    }

    LeasePromise leasePromise() {
        return leasePromise;
    }

    Eligibility eligibility() {
        return eligibility;
    }

    TransferOutcome transferOutcome() {
        return transferOutcome;
    }

    TakeoverPause takeoverPause() {
        return takeoverPause;
    }

    Role role() {
        return role;
    }

    /** The configuration in use: the newest in the log. */
    Configuration configuration() {
        return configurations.latest();
    }

    long term() {
        return terms.current();
    }

    Optional<NodeId> votedFor() {
        return terms.votedFor();
    }

    long bootCount() {
        return terms.bootCount();
    }

    /** A random number for this boot, never 0. Unlike the boot count, no older copy of the disk repeats it. */
    long bootId() {
        return bootId;
    }

    long commitIndex() {
        return commitIndex;
    }

    // ---- time ----

    /** Ticks since the start. */
    long now() {
        return now;
    }

    long nowNanos() {
        return now * tick.toNanos();
    }

    Duration duration(long ticks) {
        return tick.multipliedBy(ticks);
    }

    /** Draws a random election timeout, in ticks. It is 1 if this node is the only voter. */
    long drawElectionTimeout() {
        return eligibility.isAlone() ? 1 : electionTimeout.draw(roundTripTicks);
    }

    void onRoundTrip(int ticks) {
        roundTripTicks = ticks;
    }

    void onRoundTrip(NodeId peer, int ticks) {
        peerRoundTripTicks.put(peer, ticks);
    }

    /** The longest round trip to a voter. */
    int roundTripTicks() {
        return roundTripTicks;
    }

    /** Whether a voter is so far away that further messages are worth saving a round trip. */
    boolean isFarFromVoters() {
        return roundTripTicks > 0;
    }

    int roundTripTicks(NodeId peer) {
        return peerRoundTripTicks.getOrDefault(peer, 0);
    }

    /** The longest silence of a peer that counts as in contact: the shortest election timeout. */
    int contactTicks() {
        return config.timing().electionTicksMin() + roundTripTicks;
    }

    /** How long a request to a peer may take: the longest election timeout. */
    int timeoutTicks() {
        return config.timing().electionTicksMax() + 2 * roundTripTicks;
    }

    void resetBackoff() {
        electionTimeout.onLeader();
    }

    /**
     * How many ticks a peer's sync is expected to take, judging by this node's last one. The estimate is capped at the
     * timeout for a stalled disk.
     */
    int syncTicks() {
        return (int) Math.min(journal.syncTicks(), config.timing().stallTicks());
    }

    void onTick(Effects<RaftMessage> effects) {
        now++;
        journal.onTick();
        transferOutcome.onTick(now, effects);
        role.onTick(effects);
        snapshots.takeIfDue(decisions.applied(), now, effects);
        snapshots.onTick(now, effects);
    }

    // ---- terms and roles ----

    /**
     * Starts the node as a follower whose state machine contains the entries up to {@code applied}. The log may end
     * before that; see {@link Decisions}.
     */
    void start(long applied, Effects<RaftMessage> effects) {
        commitIndex = Math.min(applied, log.lastIndex());
        decisions.jumpTo(applied);
        effects.membership(configuration().reachable(initialMembers));
        role = new Follower(this, Optional.empty());
    }

    private void become(Role next, Effects<RaftMessage> effects) {
        role.end(effects);
        role = next;
    }

    /** Becomes a follower in a newer term that a message has revealed. */
    void enterTerm(long term, Effects<RaftMessage> effects) {
        terms.enter(term, effects);
        electionTimeout.onNewTerm();
        effects.event(EngineEvent.Kind.EPOCH_CHANGED, commitIndex, "enters term " + term);
        boolean led = role.leader().isPresent();
        become(new Follower(this, Optional.empty()), effects);
        if (led) {
            reportLeader("has no contact with a leader", effects);
        }
    }

    /** Becomes a follower in the same term. The vote does not change. */
    void follow(Optional<NodeId> leader, Effects<RaftMessage> effects) {
        leader.ifPresent(id -> onLeaderKnown(id, effects));
        become(new Follower(this, leader), effects);
        leader.ifPresent(id -> reportLeader("follows node " + id, effects));
    }

    /** Called when this term's leader becomes known, before the next election timeout is drawn. */
    void onLeaderKnown(NodeId leader, Effects<RaftMessage> effects) {
        electionTimeout.onLeader();
        eligibility.onLeaderKnown();
        takeoverPause.onLeader(leader.equals(self));
        transferOutcome.onLeader(leader, now, effects);
    }

    void stepDown(String why, Effects<RaftMessage> effects) {
        become(new Follower(this, Optional.empty()), effects);
        reportLeader(why, effects);
    }

    /** Starts a pre-vote or an election after an election timeout, if this node is eligible. */
    void campaign(Effects<RaftMessage> effects) {
        if (!eligibility.mayCampaign()) {
            follow(Optional.empty(), effects);
        } else if (config.elections().preVote() && !eligibility.isAlone()) {
            Candidate candidate = Candidate.forPreVote(this);
            // Timeouts that end within half a round trip cross.
            if (roundTripTicks > 0 && !(role() instanceof Follower follower && follower.takeYielded())) {
                candidate.expectRival();
            }
            become(candidate, effects);
            effects.event(EngineEvent.Kind.ROLE_CHANGED, commitIndex, "starts a pre-vote for term " + (term() + 1));
            candidate.requestVotes(false, effects);
        } else {
            elect(false, effects);
        }
    }

    /** §5.2: enters a new term, votes for itself, and sends {@code RequestVote} to all other voters. */
    void elect(boolean transfer, Effects<RaftMessage> effects) {
        terms.enterNext(self, effects);
        electionTimeout.onNewTerm();
        Candidate candidate = Candidate.forElection(this, journal.newestLsn());
        effects.event(EngineEvent.Kind.EPOCH_CHANGED, commitIndex, "begins term " + term());
        become(candidate, effects);
        effects.event(EngineEvent.Kind.ROLE_CHANGED, commitIndex, "candidate in term " + term());
        candidate.requestVotes(transfer, effects);
    }

    void lead(Effects<RaftMessage> effects) {
        Leader leader = new Leader(this);
        become(leader, effects);
        reportLeader("leads", effects);
        onLeaderKnown(self, effects);
        leader.begin(effects);
    }

    void reportLeader(String what, Effects<RaftMessage> effects) {
        effects.event(EngineEvent.Kind.LEADER_CHANGED, commitIndex, what + " in term " + term());
    }

    ConsensusError notLeader() {
        Optional<Member> known = role.leader()
                .filter(id -> !id.equals(self))
                .flatMap(configuration().membership()::member);
        return new ConsensusError.NotLeader(known);
    }

    // ---- the log ----

    /** Adds an entry to the log. A configuration takes effect at once (§6). */
    void add(Entry entry, Effects<RaftMessage> effects) {
        log.append(entry, effects);
        if (entry.kind() == Entry.Kind.CONFIGURATION) {
            Configuration next = Configuration.decode(entry.command());
            check(
                    next.index() == entry.index(),
                    "the configuration in entry %d is that of entry %d",
                    entry.index(),
                    next.index());
            configurations.add(next);
            reportMembers(effects);
        }
    }

    /** Truncates the entries that another leader replaces. */
    void truncateFrom(long index, Effects<RaftMessage> effects) {
        check(index > commitIndex, "entry %d is cut, and %d is committed", index, commitIndex);
        check(!(role instanceof Leader), "a leader cuts its log");
        log.truncateFrom(index);
        Configuration before = configuration();
        configurations.truncateFrom(index);
        long members = configuration().index();
        check(members < index, "members of entry %d, cut from %d on", members, index);
        if (configuration() != before) {
            reportMembers(effects);
        }
    }

    private void reportMembers(Effects<RaftMessage> effects) {
        effects.membership(configuration().reachable(initialMembers));
        effects.event(
                EngineEvent.Kind.MEMBERSHIP_CHANGED,
                configuration().index(),
                configuration().text());
    }

    /** Advances the commit index to {@code index}. Ignores a lower index. */
    void commitTo(long index, Effects<RaftMessage> effects) {
        if (index <= commitIndex) {
            return;
        }
        check(index <= log.lastIndex(), "commit %d of a log of %d", index, log.lastIndex());
        boolean allowed = !(role instanceof Leader) || log.term(index) == term();
        check(allowed, "a leader counts entry %d of term %d", index, log.term(index));
        long before = commitIndex;
        commitIndex = index;
        decisions.handOver(commitIndex, effects);
        role.onCommitted(before, effects);
    }

    /** Called when a snapshot from another node is installed: everything that it contains is committed and applied. */
    void installed(long position, SnapshotHeader header, Effects<RaftMessage> effects) {
        if (position > commitIndex && !log.matches(position, header.term())) {
            beginAfter(position, header, effects);
        }
        check(
                position < log.baseIndex() || log.matches(position, header.term()),
                "a snapshot ends with entry %d of term %d, and another one is committed there",
                position,
                header.term());
        decisions.jumpTo(position);
        if (position > commitIndex) {
            long before = commitIndex;
            commitIndex = position;
            role.onCommitted(before, effects);
        }
        decisions.handOver(commitIndex, effects);
    }

    /** Discards the entire log, since it does not contain the snapshot's last entry (§7). */
    private void beginAfter(long position, SnapshotHeader header, Effects<RaftMessage> effects) {
        check(!(role instanceof Leader), "a leader lacks what is committed");
        log.beginAfter(position, header.term(), effects);
        configurations.truncateFrom(0);
        configurations.startAt(position, header.configuration());
        reportMembers(effects);
        snapshots.release(effects);
    }
}
