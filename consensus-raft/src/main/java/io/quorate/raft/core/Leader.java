package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.Member;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.SnapshotInfo;
import io.quorate.raft.core.RaftMessage.AppendEntriesReply;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.CommitNotice;
import io.quorate.runtime.core.FastestQuorum;
import io.quorate.runtime.core.HeartbeatPace;
import io.quorate.runtime.core.IdleTicks;
import io.quorate.runtime.core.WaitingFollowers;
import io.quorate.runtime.core.WaitingFollowers.Answer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The leader role: it accepts commands and replicates its log to all other members (§5.3).
 *
 * <p>Invariant: a leader never truncates its log, and commits by counting replicas only for entries of its own term
 * (§5.4.2).
 */
final class Leader implements Role {

    /** For {@link CommitNotice}. Two ticks enclose at least one whole interval. */
    private static final int PAUSE_TICKS = 2;

    private final RaftNode node;
    private final RaftLog log;
    private final Replication replication;
    private final ReadQueue reads;
    private final LeasedReads leasedReads;
    private final WaitingFollowers<RaftMessage> followers;
    private final MembershipChanger membership;
    private final LeadershipTransfer transfer;
    private final PriorityTakeover takeover;
    private final HeartbeatPace pace;
    private final CommitNotice notice = new CommitNotice(PAUSE_TICKS);
    private final FastestQuorum fastest = new FastestQuorum();
    private final long ownTerm;
    private final long firstIndexOfTerm;
    private long uncommittedBytes;
    private int sinceHeartbeatTicks;

    /** Commits up to this entry are announced at once, since a follower's read waits for them. */
    private long awaitedIndex;

    Leader(RaftNode node) {
        this.node = node;
        this.log = node.log();
        this.replication = new Replication(node);
        this.reads = new ReadQueue(node);
        this.followers = new WaitingFollowers<>(
                new LeaderView(node, this, replication),
                node.config().elections().leasePercent() > 0);
        this.membership = new MembershipChanger(node, this);
        this.leasedReads = new LeasedReads(node, replication);
        this.transfer = new LeadershipTransfer(node, replication, leasedReads);
        this.takeover = new PriorityTakeover(node, replication);
        RaftConfig.Timing timing = node.config().timing();
        this.pace = new HeartbeatPace(node.duration(1), timing.heartbeatTicks(), timing.electionTicksMin());
        this.ownTerm = node.term();
        this.firstIndexOfTerm = log.lastIndex() + 1;
        long lastTerm = log.lastTerm();
        check(lastTerm < ownTerm, "leads term %d after an entry of term %d", ownTerm, lastTerm);
        for (long i = node.commitIndex() + 1; i <= log.lastIndex(); i++) {
            uncommittedBytes += log.size(i);
        }
    }

    /** Begins the term with a no-op entry, whose commit also commits the entries of older terms (§8). */
    void begin(Effects<RaftMessage> effects) {
        replication.membersChanged();
        node.decisions().onLeading(firstIndexOfTerm);
        propose(Entry.Kind.NOOP, Bytes.EMPTY, effects);
        replication.heartbeat(effects);
        pace.busy(node.now());
    }

    @Override
    public String name() {
        return "leader";
    }

    @Override
    public Optional<NodeId> leader() {
        return Optional.of(node.self());
    }

    @Override
    public boolean hasLiveLeader() {
        return true;
    }

    @Override
    public long silentTicks() {
        return node.now() - quorumOf(id -> replication.contactTick(id), node.now());
    }

    private long quorumOf(ToLongFunction<NodeId> number, long own) {
        return node.configuration().quorum().reached(id -> id.equals(node.self()) ? own : number.applyAsLong(id));
    }

    Replication replication() {
        return replication;
    }

    boolean hasCommittedInTerm() {
        return node.commitIndex() >= firstIndexOfTerm;
    }

    @Override
    public void onTick(Effects<RaftMessage> effects) {
        leasedReads.onTick();
        reads.expire(effects);
        membership.onTick(effects);
        if (node.role() != this) {
            return;
        }
        transfer.onTick(effects);
        boolean alone = node.now() - quorumOf(replication::aliveTick, node.now()) > node.timeoutTicks();
        if (node.config().elections().checkQuorum() && alone) {
            node.stepDown("has lost contact with a majority", effects);
            return;
        }
        // The only voter has no successor, and would only fail its calls by stepping down.
        if (node.journal().stalledTicks() > node.config().timing().stallTicks()
                && !node.eligibility().isAlone()) {
            abdicate("its disk makes no progress", effects);
            return;
        }
        if (hasCommittedInTerm() && !membership.isInProgress() && !transfer.isInProgress()) {
            takeover.takeSuccessor().ifPresent(transfer::beginTakeover);
        }
        sinceHeartbeatTicks++;
        if (sinceHeartbeatTicks >= pace.intervalTicks(node.now())) {
            sinceHeartbeatTicks = 0;
            heartbeat(effects);
            transfer.heartbeat();
        }
    }

    private void heartbeat(Effects<RaftMessage> effects) {
        replication.heartbeat(effects);
        onSentToAll();
    }

    private void onSentToAll() {
        notice.onSent(node.now());
        fastest.onHeartbeat();
    }

    @Override
    public void onPeerAlive(NodeId peer, Effects<RaftMessage> effects) {
        replication.onAlive(peer);
    }

    @Override
    public long quietTicks() {
        long untilHeartbeat = (long) pace.intervalTicks(node.now()) - sinceHeartbeatTicks;
        return hasOpenRequests() ? 0 : Math.min(untilHeartbeat - 1, notice.quietTicks(node.now()));
    }

    @Override
    public boolean isNextTickUrgent() {
        return !reads.isEmpty() && fastest.isPartial();
    }

    @Override
    public boolean hasWork() {
        return hasOpenRequests() || node.commitIndex() < log.lastIndex();
    }

    @Override
    public boolean maySkipTicks() {
        RaftConfig.Elections elections = node.config().elections();
        return !notice.isPending() && IdleTicks.mayLeaderSkip(elections.leasePercent() > 0, elections.priority());
    }

    @Override
    public void onTicksSkipped(long count) {
        sinceHeartbeatTicks = 0;
        notice.onTicksSkipped(count);
    }

    private boolean hasOpenRequests() {
        return !reads.isEmpty() || membership.isInProgress() || transfer.isInProgress();
    }

    // ---- entries ----

    @Override
    public void onProposed(long id, Bytes command, Effects<RaftMessage> effects) {
        Optional<NodeId> successor = transfer.target();
        if (successor.isPresent()) {
            effects.refuse(
                    id,
                    new ConsensusError.NotLeader(
                            node.configuration().membership().member(successor.get())));
            return;
        }
        long limit = node.config().flow().uncommittedBytesMax();
        if (uncommittedBytes > 0 && uncommittedBytes + command.size() > limit) {
            effects.refuse(id, new ConsensusError.Overloaded("bytes of uncommitted entries", limit));
            return;
        }
        effects.assign(id, log.lastIndex() + 1, node.term());
        propose(Entry.Kind.COMMAND, command, effects);
    }

    /** See {@link io.quorate.runtime.ProtocolCore#onForwardedBy}. */
    void onForwardedBy(NodeId peer) {
        followers.onForwardedBy(peer, node.now() + node.contactTicks());
    }

    private void propose(Entry.Kind kind, Bytes command, Effects<RaftMessage> effects) {
        long index = log.lastIndex() + 1;
        check(node.role() == this, "a former leader of term %d adds entry %d", ownTerm, index);
        Entry entry = Entry.of(index, ownTerm, kind, command);
        uncommittedBytes += entry.size();
        node.add(entry, effects);
    }

    void appendConfiguration(List<Member> members, List<Member> outgoing, Effects<RaftMessage> effects) {
        Configuration current = node.configuration();
        Configuration next = new Configuration(log.lastIndex() + 1, members, outgoing);
        check(
                current.index() <= node.commitIndex(),
                "members change again before entry %d is committed; committed is %d",
                current.index(),
                node.commitIndex());
        check(
                next.sharesMajoritiesWith(current),
                "voters change without a joint configuration: entry %d after entry %d",
                next.index(),
                current.index());
        propose(Entry.Kind.CONFIGURATION, next.encode(), effects);
        replication.membersChanged();
        commit(effects);
    }

    @Override
    public void onDurable(Effects<RaftMessage> effects) {
        commit(effects);
    }

    /**
     * Commits entries that are durable on a majority, if the last of them is of this leader's own term (§5.3, §5.4.2).
     */
    private void commit(Effects<RaftMessage> effects) {
        long reached = quorumOf(replication::matchIndex, log.durableIndex());
        if (reached > node.commitIndex() && log.term(reached) == node.term()) {
            node.commitTo(reached, effects);
        }
    }

    @Override
    public void onCommitted(long before, Effects<RaftMessage> effects) {
        for (long i = Math.max(before, log.baseIndex()) + 1; i <= node.commitIndex(); i++) {
            uncommittedBytes -= log.size(i);
        }
        // Regular heartbeats that are no further apart than a pause need no help.
        if (node.config().timing().heartbeatTicks() > PAUSE_TICKS) {
            notice.onCommitted(node.now());
        }
        if (before < awaitedIndex) {
            notice.hurry(node.now());
        }
        membership.advance(effects);
    }

    @Override
    public void onAppendEntriesReply(NodeId from, AppendEntriesReply reply, Effects<RaftMessage> effects) {
        if (!replication.onReply(from, reply, effects)) {
            return;
        }
        followers.onReply(from, reply.boot());
        commit(effects);
        if (node.role() == this) {
            confirmReads(effects);
            membership.advance(effects);
        }
    }

    @Override
    public void onLoaded(Loads.Load load, List<Entry> entries, Effects<RaftMessage> effects) {
        replication.onLoaded(load, entries, effects);
    }

    @Override
    public void onSnapshotSent(NodeId to, SnapshotInfo snapshot, boolean complete, Effects<RaftMessage> effects) {
        replication.onSnapshotSent(to, snapshot, complete);
    }

    @Override
    public long wantedFrom() {
        return replication.wantedFrom();
    }

    @Override
    public void batchEnded(Effects<RaftMessage> effects) {
        if (hasWork()) {
            pace.busy(node.now());
        }
        if (reads.hasUnasked() && hasCommittedInTerm()) {
            reads.startRound(followers.readIndex(), replication.nextSequence());
            confirmReads(effects);
            sendReadRound(effects);
        } else if (!reads.isEmpty() && fastest.isRepeatDue(node.now())) {
            sendReadRound(effects);
        }
        if (replication.sendNew(effects)) {
            notice.onSent(node.now());
        } else if (notice.isDue(node.now())) {
            replication.sendCommitNotice(effects);
            onSentToAll();
        }
        followers.sendEarlyCommits(node.now(), effects);
        transfer.proceed(effects);
    }

    // ---- reads ----

    @Override
    public void onReadRequested(long id, ReadMode mode, Effects<RaftMessage> effects) {
        if (!(mode instanceof ReadMode.Lease) || !releaseUnderLease(id, effects)) {
            reads.addOwn(id);
        }
    }

    /**
     * Serves a read under the lease, if possible. It never does during a leadership transfer, since the successor may
     * commit entries before this node learns that the successor was elected.
     */
    private boolean releaseUnderLease(long id, Effects<RaftMessage> effects) {
        return hasCommittedInTerm() && transfer.target().isEmpty() && leasedReads.release(id, effects);
    }

    void onReadIndex(NodeId from, RaftMessage.ReadIndex request, Effects<RaftMessage> effects) {
        Answer answer = request.term() == ownTerm
                ? followers.onRead(from, request.takesProvisional(), node.now(), effects)
                : Answer.NONE;
        boolean isConfirmed = answer == Answer.CONFIRMED;
        if (answer != Answer.NONE) {
            long configuration = isConfirmed ? 0 : node.configuration().index();
            new RaftMessage.ReadIndexReply(
                            ownTerm,
                            request.bootCount(),
                            request.id(),
                            isConfirmed,
                            followers.readIndex(),
                            configuration)
                    .sendTo(from, effects);
            pace.busy(node.now());
        }
        if (!isConfirmed) {
            reads.addOf(from, request.bootCount(), request.id());
            fastest.onFollowerRead();
            awaitedIndex = followers.needsNotice(from) ? followers.readIndex() : awaitedIndex;
        }
    }

    private void sendReadRound(Effects<RaftMessage> effects) {
        Collection<NodeId> recipients = fastest.beginRound(replication.nextSequence(), replication.peers(), node.now());
        replication.sendEmpty(recipients, effects);
        if (!fastest.isPartial()) {
            notice.onSent(node.now());
        }
    }

    private void confirmReads(Effects<RaftMessage> effects) {
        long round = quorumOf(replication::ackedSequence, Long.MAX_VALUE);
        if (reads.confirmed(round, effects)) {
            fastest.onConfirmed(round, replication.peers(), id -> replication.ackedSequence(id) >= round);
        }
    }

    // ---- membership changes and stepping down ----

    @Override
    public void onMembershipRequested(long id, MembershipChange change, Effects<RaftMessage> effects) {
        membership.onRequested(id, change, effects);
    }

    /**
     * Whether a voter has replied within an election timeout, and its replication is not stalled. Also true if this
     * leader is so new that the voter had no time to reply.
     */
    boolean isReachable(NodeId voter) {
        return voter.equals(node.self())
                || (node.now() - replication.contactTick(voter) < node.contactTicks() && !replication.isStalled(voter));
    }

    /** Steps down, since this node's removal is committed (end of §6). */
    void leave(Effects<RaftMessage> effects) {
        if (node.role() == this) {
            abdicate("is no longer a member", effects);
        }
    }

    /** Steps down, and sends the most up-to-date voter a {@code TimeoutNow}. */
    private void abdicate(String why, Effects<RaftMessage> effects) {
        replication.heartbeat(effects);
        replication
                .mostUpToDate()
                .ifPresent(successor -> new RaftMessage.TimeoutNow(node.term(), false).sendTo(successor, effects));
        node.stepDown(why, effects);
    }

    @Override
    public void onTransferRequested(long id, NodeId target, Effects<RaftMessage> effects) {
        transfer.onRequested(id, target, effects);
    }

    @Override
    public void end(Effects<RaftMessage> effects) {
        node.decisions().onFollowing();
        reads.refuseAll(effects);
        membership.end(effects);
        transfer.end();
        leasedReads.end(effects);
        effects.abandonProposals(
                new ConsensusError.LeadershipLost("node " + node.self() + " no longer leads term " + node.term()));
        effects.event(EngineEvent.Kind.ROLE_CHANGED, node.commitIndex(), "no longer leads");
    }

    @Override
    public void checkInvariants() {
        replication.checkInvariants();
        check(node.term() == ownTerm, "a leader of term %d is in term %d", ownTerm, node.term());
        check(uncommittedBytes >= 0, "%d bytes uncommitted at %d", uncommittedBytes, node.term());
        check(node.terms().hasVotedFor(node.self()), "leads a term in which it voted for another");
    }
}
