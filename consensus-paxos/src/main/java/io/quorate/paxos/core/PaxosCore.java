package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Membership;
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
import io.quorate.runtime.core.LeasePromise;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A replica of Multi-Paxos: acceptor, learner, and at times candidate or proposer. This class connects its parts, and
 * passes each input to the part that handles it.
 *
 * <p>A candidate first checks that it could win (a probe, like Raft's pre-vote). It then promises its own new ballot
 * durably, and collects promises from a prepare quorum, once for all slots. It proposes the reported values again,
 * fills holes with no-ops, and then decides each slot with an accept quorum, in any order. The state machine gets the
 * slots in order.
 */
public final class PaxosCore implements ProtocolCore<PaxosMessage> {

    private final NodeState node;
    private final Acceptor acceptor;
    private final Learner learner;
    private final Configurations configurations;
    private final KnownLeader leader;
    private final LeasePromise leasePromise;
    private final ElectionTimer timer;
    private final LeadershipTransfer transfer;

    private final MemberChange memberChange;
    private final Reads reads;
    private final Roles roles;
    private final Receiver receiver;
    private final CatchUp catchUp;
    private final StatusReport report;

    private long snapshotAtStart;

    public PaxosCore(CoreContext context, PaxosConfig config) {
        this(context, config, voters -> config.quorum());
    }

    /** @param rule chooses the quorums, at the start and for each membership change that this node proposes */
    PaxosCore(CoreContext context, PaxosConfig config, Configuration.QuorumRule rule) {
        Membership initial = context.initialMembers();
        SplittableRandom random = new SplittableRandom(context.seed());
        Duration tick = context.tick();
        long bootId = random.nextLong();
        this.configurations =
                new Configurations(Configuration.of(0, 0, initial.members(), rule.among(initial.voters())));
        this.acceptor = new Acceptor(config, tick);
        this.learner = new Learner(acceptor, configurations, config);
        this.node = new NodeState(context.self(), config, new Clock(), acceptor, learner, configurations);
        this.leader = new KnownLeader(node);
        this.catchUp = new CatchUp(node, leader, random, tick);
        this.leasePromise = new LeasePromise(tick, config.electionTicks(), config.leasePercent());
        Support support = new Support(acceptor, node.clock(), leasePromise);
        this.timer = new ElectionTimer(node, leader, support, random);
        this.transfer = new LeadershipTransfer(node, tick);
        PriorityTakeover takeover = new PriorityTakeover(node, leader, transfer, tick);
        this.memberChange = new MemberChange(config, rule, tick);
        HeartbeatPace pace = new HeartbeatPace(tick, config.heartbeatTicks(), config.electionTicks());
        this.reads = new Reads(node, leader, leasePromise, pace, tick, bootId);
        PreparePhase preparing = new PreparePhase(node);
        this.roles = new Roles(
                node, leader, support, leasePromise, pace, timer, preparing, transfer, takeover, memberChange, reads);
        Voting voting = new Voting(node, support, leasePromise, timer, roles, bootId);
        this.receiver = new Receiver(timer, voting, roles, takeover, catchUp, reads);
        this.report = new StatusReport(node, leader, timer, preparing, catchUp);
    }

    // ---- startup, time and messages ----

    @Override
    public void restore(SnapshotInfo snapshot) {
        snapshotAtStart = snapshot.position();
        try {
            configurations.startAt(Configurations.fromHeader(snapshot.header()), snapshotAtStart);
        } catch (IllegalArgumentException e) {
            throw new ConsensusError.Corrupt(
                            "the snapshot of position " + snapshot.position(), 0, String.valueOf(e.getMessage()))
                    .asException();
        }
        acceptor.restored(snapshotAtStart);
        catchUp.track(snapshot);
    }

    @Override
    public void replay(long lsn, Bytes record) {
        acceptor.replay(lsn, record);
    }

    @Override
    public void joinedAt(long position) {
        learner.joinedAt(position);
    }

    @Override
    public void mayHaveInitialData() {
        configurations.onInitialData();
    }

    @Override
    public void start(long applied, Effects<PaxosMessage> effects) {
        check(
                applied >= snapshotAtStart,
                "applied in order: the state is at %d, its snapshot at %d",
                applied,
                snapshotAtStart);
        acceptor.recovered(snapshotAtStart, applied, configurations);
        for (Slot slot : acceptor.slots().from(applied + 1)) {
            configurations.addMembers(slot.number, slot.value);
        }
        effects.membership(configurations.reachable());
        learner.start(applied);
        learner.advance(effects);
        timer.restart();
        if (acceptor.promised() != Ballot.NONE) {
            leasePromise.make(now());
        }
    }

    @Override
    public void onTick(Effects<PaxosMessage> effects) {
        node.clock().advance();
        acceptor.onTick();
        roles.onTick(catchUp.isInstalling(), effects);
        transfer.onTick(effects);
        catchUp.tick(effects);
        reads.tick(effects);
    }

    @Override
    public long quietTicks() {
        return waits() ? 0 : roles.quietTicks();
    }

    @Override
    public boolean isNextTickUrgent() {
        return roles.isNextTickUrgent();
    }

    private boolean waits() {
        return transfer.isRunning() || catchUp.isInProgress() || !reads.isEmpty();
    }

    @Override
    public int electionTicks() {
        return node.contactTicks();
    }

    @Override
    public long idleTicksBeforeSleep() {
        return waits() || roles.hasWork()
                ? Long.MAX_VALUE
                : IdleTicks.beforeSleep(
                        node.config().heartbeatTicks(),
                        electionTicks(),
                        node.config().priority());
    }

    @Override
    public boolean maySkipTicks() {
        return roles.maySkipTicks() && !waits() && !roles.hasWork() && acceptor.isDurable(acceptor.newestLsn());
    }

    @Override
    public void onTicksSkipped(long count) {
        roles.onTicksSkipped(count);
    }

    @Override
    public void dropCache() {
        acceptor.slots().forgetDecided();
        catchUp.forgetPeers();
    }

    @Override
    public void dropTail(Effects<PaxosMessage> effects) {
        catchUp.dropTail(leader.own().isPresent() ? wantedFrom() : Long.MAX_VALUE, effects);
    }

    @Override
    public void onReceived(NodeId from, PaxosMessage message, Effects<PaxosMessage> effects) {
        catchUp.onContact(from);
        message.dispatch(receiver, from, effects);
    }

    @Override
    public void onRoundTrip(int ticks, Effects<PaxosMessage> effects) {
        node.clock().onRoundTrip(ticks);
    }

    @Override
    public void onPeerRoundTrip(NodeId peer, int ticks, Effects<PaxosMessage> effects) {
        node.clock().onRoundTrip(peer, ticks);
    }

    @Override
    public void onPeerAlive(NodeId peer, Effects<PaxosMessage> effects) {
        catchUp.onContact(peer);
        roles.onPeerAlive(peer);
    }

    @Override
    public void onLeaderDown(Effects<PaxosMessage> effects) {
        leader.id().ifPresent(catchUp::onPeerDown);
        roles.onLeaderDown(effects);
    }

    @Override
    public void onCampaign(int round, Effects<PaxosMessage> effects) {
        roles.onCampaign(round, effects);
    }

    @Override
    public void onDurable(long lsn, Effects<PaxosMessage> effects) {
        if (acceptor.isDiskStalled()) {
            // The timer may have backed off for minutes while this node could not lead.
            timer.restart();
        }
        acceptor.onDurable(lsn);
        roles.leadIfPrepared(effects);
        learner.advance(effects);
    }

    @Override
    public void batchEnded(Effects<PaxosMessage> effects) {
        if (!roles.batchEnded(effects)) {
            return;
        }
        learner.advance(effects);
        roles.followMembers(effects);
        reads.release(effects);
        acceptor.checkpointIfDue(
                learner.decided(),
                catchUp.snapshotPosition(),
                configurations.current().version(),
                effects);
        acceptor.slots().forgetBelow(wantedFrom());
    }

    /**
     * The first slot whose value should stay in memory, because another node may need it soon. While there is no
     * leader, that is every slot: a candidate may fetch any value that it has to propose again.
     */
    private long wantedFrom() {
        return leader.own()
                .map(own -> own.wantedFrom(node.clock().now(), node.config().electionTicks()))
                .orElse(leader.id().isPresent() ? Long.MAX_VALUE : 0);
    }

    // ---- requests ----

    @Override
    public void onProposed(long id, Bytes command, Effects<PaxosMessage> effects) {
        roles.onProposed(id, command, effects);
    }

    @Override
    public void onForwardedBy(NodeId peer) {
        leader.own().ifPresent(leading -> leading.followers().onForwardedBy(peer, now() + node.contactTicks()));
    }

    @Override
    public void onReadRequested(long id, ReadMode mode, Effects<PaxosMessage> effects) {
        reads.onRequested(id, mode, effects);
    }

    @Override
    public void onTransferRequested(long id, NodeId target, Effects<PaxosMessage> effects) {
        Leadership leading = leader.own().orElse(null);
        if (leading == null) {
            effects.refuse(id, leader.notLeader());
        } else {
            transfer.request(id, target, leading, effects);
        }
    }

    @Override
    public void onMembershipRequested(long id, MembershipChange change, Effects<PaxosMessage> effects) {
        Leadership leading = leader.own().orElse(null);
        if (leading == null) {
            effects.refuse(id, leader.notLeader());
        } else if (transfer.isRunning()) {
            effects.refuse(id, new ConsensusError.Overloaded("transfers of leadership", 1));
        } else {
            memberChange.begin(id, change, leading, node.clock().now(), effects);
        }
    }

    // ---- the state machine and its snapshots ----

    @Override
    public void onLoaded(long firstLsn, List<Bytes> records, Effects<PaxosMessage> effects) {
        catchUp.onLoaded(firstLsn, records, effects);
    }

    @Override
    public void onApplied(long position, Effects<PaxosMessage> effects) {
        learner.onApplied(position, effects);
        catchUp.onApplied(effects);
    }

    @Override
    public void onApplyStalled(boolean isStalled, Effects<PaxosMessage> effects) {
        learner.onApplyStalled(isStalled);
        if (!isStalled) {
            // The timer may have backed off for minutes while this node could not lead.
            timer.restart();
        }
    }

    @Override
    public void onSnapshotTaken(SnapshotInfo snapshot, Effects<PaxosMessage> effects) {
        catchUp.onSnapshotTaken(snapshot, effects);
    }

    @Override
    public void onSnapshotOffered(
            NodeId from, PaxosMessage message, SnapshotInfo snapshot, Effects<PaxosMessage> effects) {
        catchUp.onSnapshotOffered(from, snapshot, effects);
    }

    @Override
    public void onSnapshotInstalled(NodeId from, SnapshotInfo snapshot, Effects<PaxosMessage> effects) {
        catchUp.onSnapshotInstalled(from, snapshot, effects);
        roles.onLearned();
        learner.advance(effects);
    }

    @Override
    public void onSnapshotSent(NodeId to, SnapshotInfo snapshot, boolean complete, Effects<PaxosMessage> effects) {
        catchUp.onSnapshotSent(to);
    }

    // ---- status ----

    /** Ticks since the start. */
    long now() {
        return node.clock().now();
    }

    Acceptor acceptor() {
        return acceptor;
    }

    Learner learner() {
        return learner;
    }

    Configurations configurations() {
        return configurations;
    }

    LeasePromise leasePromise() {
        return leasePromise;
    }

    /** This node's state as the leader; empty unless it leads. */
    Optional<Leadership> leadership() {
        return leader.own();
    }

    @Override
    public void checkInvariants() {
        acceptor.checkInvariants();
        learner.checkInvariants();
        roles.checkInvariants();
    }

    @Override
    public Bytes snapshotHeader(long position) {
        long decided = learner.decided();
        check(position <= decided, "no members skipped: a header at %d, decided %d", position, decided);
        return configurations.header(position);
    }

    @Override
    public CoreStatus status() {
        return report.status();
    }

    @Override
    public String quorum() {
        return report.quorum();
    }

    @Override
    public String explain() {
        return report.explain();
    }
}
