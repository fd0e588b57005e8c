package io.quorate.mock.core;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.mock.core.MockMessage.Append;
import io.quorate.mock.core.MockMessage.AppendReply;
import io.quorate.mock.core.MockMessage.Entry;
import io.quorate.mock.core.MockMessage.VoteReply;
import io.quorate.mock.core.MockMessage.VoteRequest;
import io.quorate.runtime.CoreFactory.CoreContext;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.Effects;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.PlainCore;
import io.quorate.support.QuorumRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The mock protocol: leader election and log replication in the manner of Raft, and nothing else.
 *
 * <p>In mode {@code quorum-ack}, a voter whose election timeout expires enters the next epoch and requests votes. Each
 * voter grants one vote per epoch, to a candidate whose log is at least as up to date as its own. The leader commits
 * the entries that are durable on a majority. In mode {@code immediate}, the first voter always leads, and commits each
 * entry as it appends it.
 *
 * <p>Invariant: votes and acknowledgements are sent only after their records are durable.
 *
 * <p>Invariant: a committed entry is never replaced.
 */
public final class MockCore implements PlainCore<MockMessage> {

    private final NodeId self;
    private final Membership members;
    private final MockConfig config;
    private final Duration tickLength;
    private final SplittableRandom random;
    private final MockLog log = new MockLog();

    /** The voters that have granted their vote; null unless this node is a candidate. */
    private @Nullable TreeSet<NodeId> votes;

    /** Null unless this node leads. */
    private @Nullable Leader leader;

    private @Nullable NodeId leaderId;
    private long ownVoteLsn;

    private long committed;

    /** The last position that was passed to the host for the state machine. */
    private long decided;

    private long applied;

    private long tick;
    private long electionTick;
    private long leaderContactTick = -1;

    public MockCore(CoreContext context, MockConfig config) {
        this.self = context.self();
        this.members = context.initialMembers();
        this.config = config;
        this.tickLength = context.tick();
        this.random = new SplittableRandom(context.seed());
    }

    @Override
    public void replay(long lsn, Bytes record) {
        log.replay(lsn, record);
    }

    @Override
    public void start(long lastApplied, Effects<MockMessage> effects) {
        if (lastApplied > log.lastPosition()) {
            throw new ConsensusError.Mismatch(
                            "state: it contains positions that the log never held, up to",
                            Long.toString(log.lastPosition()),
                            Long.toString(lastApplied))
                    .asException();
        }
        committed = lastApplied;
        decided = lastApplied;
        applied = lastApplied;
        resetElectionTimer();
        if (config.immediate() && members.voters().get(0).equals(self)) {
            log.saveEpoch(log.epoch() + 1, self.value(), effects);
            lead(effects);
        } else if (members.voters().equals(List.of(self))) {
            campaign(effects);
        }
    }

    // ---- elections ----

    @Override
    public void onTick(Effects<MockMessage> effects) {
        tick++;
        if (leader == null) {
            if (!config.immediate() && tick >= electionTick && members.voters().contains(self)) {
                campaign(effects);
            }
        } else if (tick - leader.majorityContactTick(tick) > ticks(config.electionMax())) {
            follow(null, "has had no contact with a majority for an election timeout", effects);
        } else if (tick % ticks(config.heartbeat()) == 0) {
            leader.requestRound();
        }
    }

    private long ticks(Duration duration) {
        return Math.max(1, duration.toNanos() / tickLength.toNanos());
    }

    private void resetElectionTimer() {
        long max = ticks(config.electionMax());
        electionTick = tick + random.nextLong(ticks(config.electionMin()), max + 1);
    }

    private void campaign(Effects<MockMessage> effects) {
        leaderId = null;
        votes = new TreeSet<>();
        resetElectionTimer();
        ownVoteLsn = log.saveEpoch(log.epoch() + 1, self.value(), effects);
        long last = log.lastPosition();
        VoteRequest request = new VoteRequest(log.epoch(), last, log.epochAt(last));
        for (NodeId voter : members.voters()) {
            if (!voter.equals(self)) {
                effects.sendWhenDurable(voter, request);
            }
        }
    }

    private void onVoteRequest(NodeId from, VoteRequest request, Effects<MockMessage> effects) {
        long lastEpoch = log.epochAt(log.lastPosition());
        boolean isUpToDate = request.lastEpoch() == lastEpoch
                ? request.lastPosition() >= log.lastPosition()
                : request.lastEpoch() > lastEpoch;
        boolean isCurrent = request.epoch() == log.epoch();
        if (isCurrent && isUpToDate && log.votedFor() == 0) {
            log.saveEpoch(log.epoch(), from.value(), effects);
            resetElectionTimer();
        }
        boolean granted = isCurrent && log.votedFor() == from.value();
        effects.sendWhenDurable(from, new VoteReply(log.epoch(), granted));
    }

    private void countVote(NodeId voter, Effects<MockMessage> effects) {
        if (votes != null
                && votes.add(voter)
                && 2 * votes.size() > members.voters().size()) {
            lead(effects);
        }
    }

    private void lead(Effects<MockMessage> effects) {
        votes = null;
        leaderId = self;
        leader = new Leader(self, members, log, config, tick);
        log.put(log.lastPosition() + 1, new Entry(log.epoch(), true, Bytes.EMPTY), effects);
        effects.event(EngineEvent.Kind.LEADER_CHANGED, decided, "leads epoch " + log.epoch());
    }

    /** Becomes a follower of {@code newLeader}, or of nobody if that is null. */
    private void follow(@Nullable NodeId newLeader, String why, Effects<MockMessage> effects) {
        if (leader != null) {
            leader.stepDown(new ConsensusError.LeadershipLost(why), effects);
            resetElectionTimer();
        }
        if (leaderId != null || newLeader != null) {
            effects.event(EngineEvent.Kind.LEADER_CHANGED, decided, why);
        }
        leader = null;
        votes = null;
        leaderId = newLeader;
    }

    // ---- replication ----

    @Override
    public void onReceived(NodeId from, MockMessage message, Effects<MockMessage> effects) {
        if (!members.contains(from)) {
            return;
        }
        if (message.epoch() > log.epoch()) {
            log.saveEpoch(message.epoch(), 0, effects);
            follow(null, "node " + from + " is in epoch " + message.epoch(), effects);
        }
        boolean isCurrent = message.epoch() == log.epoch();
        if (message instanceof VoteRequest request) {
            onVoteRequest(from, request, effects);
        } else if (message instanceof Append append) {
            effects.sendWhenDurable(from, onAppend(from, append, effects));
        } else if (message instanceof VoteReply reply && isCurrent && reply.granted()) {
            countVote(from, effects);
        } else if (message instanceof AppendReply reply && isCurrent && leader != null) {
            leader.onReply(from, reply, tick);
        }
    }

    private AppendReply onAppend(NodeId from, Append append, Effects<MockMessage> effects) {
        if (append.epoch() < log.epoch()) {
            // Do not echo the append's round number: by now the sender may lead the current epoch,
            // and must not take this reply as a confirmation of its new leadership.
            return new AppendReply(log.epoch(), false, log.lastPosition() + 1, 0);
        }
        if (!from.equals(leaderId)) {
            follow(from, "follows node " + from + " in epoch " + log.epoch(), effects);
        }
        leaderContactTick = tick;
        resetElectionTimer();
        long position = append.previous();
        if (!holds(position, append.previousEpoch())) {
            return new AppendReply(log.epoch(), false, resendFrom(position), append.round());
        }
        for (Entry entry : append.entries()) {
            position++;
            if (!holds(position, entry.epoch())) {
                Invariant.check(position > committed, "committed entry %d is replaced", position);
                log.put(position, entry, effects);
            }
        }
        committed = Math.max(committed, Math.min(append.committed(), position));
        return new AppendReply(log.epoch(), true, position, append.round());
    }

    private boolean holds(long position, long epoch) {
        return position <= log.lastPosition() && log.epochAt(position) == epoch;
    }

    /**
     * The position from which the leader should resend: the end of this log if it is too short, or else the first
     * uncommitted entry of the conflicting epoch.
     */
    private long resendFrom(long rejected) {
        if (rejected > log.lastPosition()) {
            return log.lastPosition() + 1;
        }
        long first = rejected;
        while (first > committed + 1 && log.epochAt(first - 1) == log.epochAt(rejected)) {
            first--;
        }
        return first;
    }

    @Override
    public void onDurable(long lsn, Effects<MockMessage> effects) {
        log.onDurable(lsn);
        if (lsn >= ownVoteLsn) {
            countVote(self, effects);
        }
    }

    @Override
    public void onLoaded(long firstLsn, List<Bytes> records, Effects<MockMessage> effects) {
        log.onLoaded(firstLsn, records);
    }

    @Override
    public void onApplied(long position, Effects<MockMessage> effects) {
        applied = position;
    }

    @Override
    public void batchEnded(Effects<MockMessage> effects) {
        if (leader != null) {
            long reached = config.immediate() ? log.lastPosition() : leader.committed();
            committed = Math.max(committed, reached);
            leader.replicate(committed, effects);
            leader.releaseReads(effects);
        }
        // The state machine must not get ahead of the durable log, or after a crash it could
        // contain entries that the log has lost. Only the leader in mode immediate takes that risk:
        // it does not wait for its disk.
        boolean skipsSync = leader != null && config.immediate();
        decideUpTo(skipsSync ? committed : Math.min(committed, log.durablePosition()), effects);
    }

    private void decideUpTo(long last, Effects<MockMessage> effects) {
        while (decided < last) {
            Entry entry = log.entry(decided + 1);
            if (entry == null) {
                // Load more entries only when the state machine has applied all earlier ones.
                // Otherwise a replay would pull the entire log into memory.
                if (applied == decided) {
                    log.load(decided + 1, effects);
                }
                return;
            }
            decided++;
            if (entry.internal()) {
                effects.decideInternal(decided, entry.epoch());
            } else {
                effects.decide(decided, entry.epoch(), entry.command());
            }
        }
    }

    // ---- client requests ----

    @Override
    public void onProposed(long id, Bytes command, Effects<MockMessage> effects) {
        if (leader == null) {
            effects.refuse(id, notLeader());
            return;
        }
        log.put(log.lastPosition() + 1, new Entry(log.epoch(), false, command), effects);
        effects.assign(id, log.lastPosition(), log.epoch());
    }

    @Override
    public void onReadRequested(long id, ReadMode mode, Effects<MockMessage> effects) {
        if (mode instanceof ReadMode.Stale stale && isFresh(stale.bound())) {
            effects.releaseRead(id, applied);
        } else if (leader != null) {
            leader.addRead(id, committed);
        } else {
            effects.refuse(id, notLeader());
        }
    }

    private boolean isFresh(Duration bound) {
        Duration silence = tickLength.multipliedBy(tick - leaderContactTick);
        return leader != null || (leaderContactTick >= 0 && silence.compareTo(bound) <= 0);
    }

    private ConsensusError notLeader() {
        return new ConsensusError.NotLeader(Optional.ofNullable(leaderId).flatMap(members::member));
    }

    // ---- checks and status ----

    @Override
    public void checkInvariants() {
        Invariant.check(
                applied <= decided && decided <= committed && committed <= log.lastPosition(),
                "applied %d, decided %d, committed %d and last position %d are out of order",
                applied,
                decided,
                committed,
                log.lastPosition());
    }

    @Override
    public CoreStatus status() {
        List<EngineStatus.Peer> peers = new ArrayList<>();
        for (Member member : members.members()) {
            NodeId id = member.id();
            if (!id.equals(self)) {
                long silence = id.equals(leaderId) ? tick - leaderContactTick : -1;
                peers.add(leader != null ? leader.status(id, tick) : new EngineStatus.Peer(id, -1, silence));
            }
        }
        String role = leader != null ? "leader" : votes != null ? "candidate" : "follower";
        Optional<NodeId> known = Optional.ofNullable(leaderId);
        return new CoreStatus(role, leader != null, known, log.epoch(), decided, members, peers);
    }

    @Override
    public String quorum() {
        return config.immediate() ? "weighted:" + members.voters().get(0) + "=1" : QuorumRule.MAJORITY;
    }

    @Override
    public String explain() {
        if (leader != null) {
            return committed == log.lastPosition()
                    ? "leads epoch " + log.epoch() + ", and everything proposed is decided"
                    : "leads epoch " + log.epoch() + ", and waits for a majority";
        }
        if (leaderId != null) {
            return "follows node " + leaderId + " in epoch " + log.epoch();
        }
        return config.immediate()
                ? "waits for node " + members.voters().get(0) + ", which leads in mode immediate"
                : "knows of no leader in epoch " + log.epoch() + ", and waits for an election";
    }
}
