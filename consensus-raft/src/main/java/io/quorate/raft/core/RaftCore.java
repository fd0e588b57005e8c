package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.Capability;
import io.quorate.api.ConsensusError;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.CoreFactory.CoreContext;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.Effects;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.core.HeartbeatPace;
import io.quorate.runtime.core.IdleTicks;
import io.quorate.runtime.core.Priority;
import io.quorate.support.QuorumRule;
import java.time.Duration;
import java.util.List;

/**
 * One Raft node, as a {@link ProtocolCore} that the runtime drives. It passes each input to the part that handles it,
 * and checks all invariants after each step.
 */
public final class RaftCore implements ProtocolCore<RaftMessage> {

    private final Duration tick;
    private final RaftNode node;
    private final Receiver receiver;
    private final RaftLog log;
    private final Journal journal;
    private final Decisions decisions;
    private final SnapshotTracker snapshots;
    private final Recovery recovery;
    private long commitBefore;
    private long appliedAtStart;

    public RaftCore(CoreContext context, RaftConfig config) {
        Configuration initial = new Configuration(0, context.initialMembers().members(), List.of());
        this.tick = context.tick();
        this.node = new RaftNode(context, config, initial);
        this.receiver = new Receiver(node);
        this.log = node.log();
        this.journal = node.journal();
        this.decisions = node.decisions();
        this.snapshots = node.snapshots();
        this.recovery = new Recovery(context.self(), log, initial);
    }

    RaftNode node() {
        return node;
    }

    // ---- recovery ----

    @Override
    public void restore(SnapshotInfo snapshot) {
        recovery.onSnapshot(snapshot);
        snapshots.track(snapshot);
    }

    @Override
    public void replay(long lsn, Bytes record) {
        recovery.onRecord(lsn, record);
    }

    @Override
    public void joinedAt(long position) {
        node.eligibility().joinedAt(position);
    }

    @Override
    public void mayHaveInitialData() {
        node.snapshots().onInitialData();
    }

    @Override
    public void start(long applied, Effects<RaftMessage> effects) {
        recovery.finish(applied, node.configurations(), effects);
        node.terms().begin(recovery.hardState(), recovery.snapshotTerm(), effects);
        if (node.bootCount() > 1) {
            node.leasePromise().make(node.now());
        }
        if (recovery.lacksBootstrap()) {
            journal.write(Records.bootstrap(node.configurations().at(0)), effects);
        }
        long snapshot = snapshots.index();
        check(applied >= snapshot, "the state has %d, and its snapshot %d", applied, snapshot);
        appliedAtStart = applied;
        node.start(applied, effects);
        commitBefore = node.commitIndex();
    }

    // ---- time and messages ----

    @Override
    public void onTick(Effects<RaftMessage> effects) {
        node.onTick(effects);
    }

    @Override
    public long quietTicks() {
        return waits() ? 0 : Math.max(0, node.role().quietTicks());
    }

    @Override
    public boolean isNextTickUrgent() {
        return node.role().isNextTickUrgent();
    }

    private boolean waits() {
        return !journal.isDurable(journal.newestLsn()) || node.transferOutcome().isAwaited();
    }

    @Override
    public int electionTicks() {
        return node.contactTicks();
    }

    @Override
    public long idleTicksBeforeSleep() {
        return waits() || node.role().hasWork()
                ? Long.MAX_VALUE
                : IdleTicks.beforeSleep(
                        node.config().timing().heartbeatTicks(),
                        electionTicks(),
                        node.config().elections().priority());
    }

    @Override
    public boolean maySkipTicks() {
        return node.role().maySkipTicks() && !waits() && !node.role().hasWork();
    }

    @Override
    public void onTicksSkipped(long count) {
        node.role().onTicksSkipped(count);
    }

    @Override
    public void dropCache() {
        log.forgetAllBelow(decisions.handed() + 1);
        snapshots.forgetPeers();
    }

    @Override
    public void dropTail(Effects<RaftMessage> effects) {
        snapshots.dropTail(node.role().wantedFrom(), effects);
    }

    @Override
    public void onReceived(NodeId from, RaftMessage message, Effects<RaftMessage> effects) {
        receiver.onReceived(from, message, effects);
    }

    @Override
    public void onRoundTrip(int ticks, Effects<RaftMessage> effects) {
        node.onRoundTrip(ticks);
    }

    @Override
    public void onPeerRoundTrip(NodeId peer, int ticks, Effects<RaftMessage> effects) {
        node.onRoundTrip(peer, ticks);
    }

    @Override
    public void onPeerAlive(NodeId peer, Effects<RaftMessage> effects) {
        node.role().onPeerAlive(peer, effects);
    }

    /** Without pre-vote, a campaign would depose a leader that the others still reach. */
    @Override
    public void onLeaderDown(Effects<RaftMessage> effects) {
        if (node.config().elections().preVote() && node.role() instanceof Follower follower) {
            follower.forgetLeader(effects);
        }
    }

    @Override
    public void onCampaign(int round, Effects<RaftMessage> effects) {
        if (node.config().elections().preVote()
                && node.role().leader().isEmpty()
                && !(node.role() instanceof Follower follower && follower.takeYielded())
                && Priority.takesTurn(round, node.config().elections().priority())
                && node.eligibility().mayCampaign()) {
            node.campaign(effects);
            if (node.role() instanceof Candidate candidate) {
                // The other voters got the hint at the same time.
                candidate.expectRival();
            }
        }
    }

    @Override
    public void batchEnded(Effects<RaftMessage> effects) {
        node.role().batchEnded(effects);
        log.forgetBelow(Math.min(decisions.handed() + 1, node.role().wantedFrom()));
    }

    // ---- requests ----

    @Override
    public void onProposed(long id, Bytes command, Effects<RaftMessage> effects) {
        node.role().onProposed(id, command, effects);
    }

    @Override
    public void onForwardedBy(NodeId peer) {
        if (node.role() instanceof Leader leader) {
            leader.onForwardedBy(peer);
        }
    }

    @Override
    public void onReadRequested(long id, ReadMode mode, Effects<RaftMessage> effects) {
        switch (mode) {
            case ReadMode.Stale stale -> readStale(id, stale.bound(), effects);
            case ReadMode.Quorum _ ->
                effects.refuse(id, new ConsensusError.Unsupported("raft", Capability.QUORUM_READ));
            case ReadMode.Lease _
            when node.config().elections().leasePercent() == 0 ->
                effects.refuse(id, new ConsensusError.Unsupported("raft", Capability.LEASE_READ));
            default -> node.role().onReadRequested(id, mode, effects);
        }
    }

    private void readStale(long id, Duration bound, Effects<RaftMessage> effects) {
        Role role = node.role();
        long age = role.leader().isPresent() ? role.silentTicks() : Long.MAX_VALUE;
        if (age <= bound.toNanos() / tick.toNanos()) {
            effects.releaseRead(id, decisions.applied());
        } else if (age <= HeartbeatPace.idleSilenceTicks(node.config().timing().heartbeatTicks())) {
            role.onReadRequested(id, ReadMode.LINEARIZABLE, effects);
        } else {
            effects.refuse(id, node.notLeader());
        }
    }

    @Override
    public void onMembershipRequested(long id, MembershipChange change, Effects<RaftMessage> effects) {
        node.role().onMembershipRequested(id, change, effects);
    }

    @Override
    public void onTransferRequested(long id, NodeId target, Effects<RaftMessage> effects) {
        node.role().onTransferRequested(id, target, effects);
    }

    // ---- disk and state machine ----

    @Override
    public void onDurable(long lsn, Effects<RaftMessage> effects) {
        journal.onDurable(lsn);
        log.onDurable(lsn);
        decisions.handOver(node.commitIndex(), effects);
        node.role().onDurable(effects);
    }

    @Override
    public void onApplied(long position, Effects<RaftMessage> effects) {
        decisions.onApplied(position);
        decisions.handOver(node.commitIndex(), effects);
        snapshots.takeIfDue(decisions.applied(), node.now(), effects);
    }

    @Override
    public void onApplyStalled(boolean isStalled, Effects<RaftMessage> effects) {
        node.eligibility().onApplyStalled(isStalled);
    }

    @Override
    public void onLoaded(long firstLsn, List<Bytes> records, Effects<RaftMessage> effects) {
        Loads.Load load = node.loads().ended(firstLsn).orElseThrow();
        List<Entry> entries = log.entriesAt(firstLsn, records);
        if (load.peer().isPresent()) {
            node.role().onLoaded(load, entries, effects);
        } else {
            decisions.onLoaded(entries, node.commitIndex(), effects);
        }
        decisions.handOver(node.commitIndex(), effects);
        snapshots.onLoaded(effects);
    }

    // ---- snapshots ----

    @Override
    public void onSnapshotTaken(SnapshotInfo snapshot, Effects<RaftMessage> effects) {
        if (snapshot.position() > node.commitIndex()) {
            // The state machine has survived entries that the log has lost, and now replaces them.
            onSnapshotInstalled(node.self(), snapshot, effects);
        } else {
            snapshots.onNewSnapshot(snapshot, effects);
        }
    }

    @Override
    public void onSnapshotOffered(
            NodeId from, RaftMessage message, SnapshotInfo snapshot, Effects<RaftMessage> effects) {
        if (!(message instanceof RaftMessage.InstallSnapshot install)) {
            return;
        }
        // The sender's host keeps repeating a snapshot offer even after the sender has stepped
        // down. So an offer counts as contact with a leader only if it starts a new term here.
        if (install.term() > node.term()) {
            receiver.onReceived(from, message, effects);
        }
        if (install.term() == node.term()
                && snapshot.position() > node.commitIndex()
                && SnapshotHeader.isReadable(snapshot.header())) {
            effects.acceptSnapshot();
        }
    }

    @Override
    public void onSnapshotInstalled(NodeId from, SnapshotInfo snapshot, Effects<RaftMessage> effects) {
        snapshots.track(snapshot);
        node.installed(snapshot.position(), SnapshotHeader.decode(snapshot.header()), effects);
        snapshots.onNewSnapshot(snapshot, effects);
    }

    @Override
    public void onSnapshotSent(NodeId to, SnapshotInfo snapshot, boolean complete, Effects<RaftMessage> effects) {
        snapshots.onSent(to, node.now());
        node.role().onSnapshotSent(to, snapshot, complete, effects);
    }

    @Override
    public Bytes snapshotHeader(long position) {
        return snapshots.header(position);
    }

    // ---- checks and status ----

    @Override
    public void checkInvariants() {
        long commitIndex = node.commitIndex();
        log.checkInvariants();
        check(commitIndex >= commitBefore, "commit fell to %d from %d", commitIndex, commitBefore);
        check(commitIndex <= log.lastIndex(), "commit %d of %d", commitIndex, log.lastIndex());
        check(log.lastTerm() <= node.term(), "an entry of term %d in term %d", log.lastTerm(), node.term());
        checkDecisions(commitIndex);
        node.terms().checkInvariants();
        node.role().checkInvariants();
        commitBefore = commitIndex;
    }

    private void checkDecisions(long commitIndex) {
        long handed = decisions.handed();
        check(handed <= Math.max(commitIndex, appliedAtStart), "handed over %d of %d", handed, commitIndex);
        check(decisions.applied() <= handed, "applied %d of %d", decisions.applied(), handed);
        check(log.baseIndex() <= handed, "base %d beyond %d", log.baseIndex(), handed);
        check(snapshots.index() <= handed, "snapshot %d beyond %d", snapshots.index(), handed);
    }

    @Override
    public CoreStatus status() {
        return StatusReport.of(node);
    }

    @Override
    public String quorum() {
        return QuorumRule.MAJORITY;
    }

    @Override
    public String explain() {
        return StatusReport.explain(node);
    }
}
