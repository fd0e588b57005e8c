package io.quorate.paxos.core;

import io.quorate.api.Bytes;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.SnapshotInfo;
import io.quorate.paxos.core.PaxosMessage.LeadNow;
import io.quorate.runtime.CoreFactory.CoreContext;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.Effects;
import io.quorate.runtime.ProtocolCore;
import io.quorate.testkit.sim.ForwardingEffects;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A {@link PaxosCore} whose log records and messages a {@link Witness} records for {@link PaxosInvariant}.
 *
 * <p>It also makes rare paths common: half of the reads become quorum reads, a leader sometimes transfers leadership,
 * and after half of its boots a node starts needless elections for a while. Tests extend this class to plant bugs.
 */
public class WitnessedCore implements ProtocolCore<PaxosMessage> {

    private static final double QUORUM_READ_SHARE = 0.5;
    private static final double TRANSFERS_PER_TICK = 0.004;
    private static final double CAMPAIGNS_PER_TICK = 0.03;
    private static final int CAMPAIGN_PHASE_TICKS = 300;

    private final PaxosCore core;
    private final SplittableRandom random;
    private final Witness witness = new Witness();
    private long requests = 1L << 40;
    private int campaignTicks;

    public WitnessedCore(CoreContext context, PaxosConfig config, Configuration.QuorumRule rule) {
        // Start needless elections only if leases are off. They are started by faking a leadership
        // transfer, and this class cannot make the leader end its lease first, as a transfer
        // requires.
        this(context, config, rule, config.leasePercent() == 0);
    }

    WitnessedCore(CoreContext context, PaxosConfig config, Configuration.QuorumRule rule, boolean mayCampaign) {
        this.core = new PaxosCore(context, config, rule);
        this.random = new SplittableRandom(context.seed() + 1);
        this.campaignTicks = random.nextBoolean() && mayCampaign ? CAMPAIGN_PHASE_TICKS : 0;
    }

    final PaxosCore core() {
        return core;
    }

    final Witness witness() {
        return witness;
    }

    /**
     * Whether a message that should wait for a disk sync is sent at once. Only a bug that a test has planted does that.
     */
    boolean isSentEarly(PaxosMessage message) {
        return false;
    }

    /** Wraps the host's effects, so that the witness records the core's writes and messages. */
    Effects<PaxosMessage> around(Effects<PaxosMessage> host) {
        return new ForwardingEffects<>(host) {
            @Override
            public long append(Bytes record) {
                long lsn = super.append(record);
                witness.appended(Records.items(record), lsn);
                return lsn;
            }

            @Override
            public void sendWhenDurable(NodeId to, PaxosMessage message) {
                witness.sent(message, isSentEarly(message));
                super.sendWhenDurable(to, message);
            }
        };
    }

    @Override
    public void onTick(Effects<PaxosMessage> effects) {
        Effects<PaxosMessage> seen = around(effects);
        if (core.leadership().isPresent() && random.nextDouble() < TRANSFERS_PER_TICK) {
            List<NodeId> voters = core.status().membership().voters();
            NodeId target = voters.get(random.nextInt(voters.size()));
            core.onTransferRequested(requests++, target, seen);
        }
        core.onTick(seen);
        if (campaignTicks-- > 0 && random.nextDouble() < CAMPAIGNS_PER_TICK) {
            LeadNow transfer = new LeadNow(core.acceptor().promised(), false);
            core.status().leader().ifPresent(id -> core.onReceived(id, transfer, seen));
        }
    }

    @Override
    public void onReadRequested(long id, ReadMode mode, Effects<PaxosMessage> effects) {
        boolean fromQuorum = !(mode instanceof ReadMode.Lease) && random.nextDouble() < QUORUM_READ_SHARE;
        core.onReadRequested(id, fromQuorum ? ReadMode.QUORUM : mode, around(effects));
    }

    @Override
    public void onReceived(NodeId from, PaxosMessage message, Effects<PaxosMessage> effects) {
        core.onReceived(from, message, around(effects));
    }

    @Override
    public void replay(long lsn, Bytes record) {
        core.replay(lsn, record);
    }

    @Override
    public void batchEnded(Effects<PaxosMessage> effects) {
        core.batchEnded(around(effects));
    }

    @Override
    public Bytes snapshotHeader(long position) {
        return core.snapshotHeader(position);
    }

    @Override
    public void restore(SnapshotInfo snapshot) {
        core.restore(snapshot);
    }

    @Override
    public void joinedAt(long position) {
        core.joinedAt(position);
    }

    @Override
    public void mayHaveInitialData() {
        core.mayHaveInitialData();
    }

    @Override
    public void start(long applied, Effects<PaxosMessage> effects) {
        core.start(applied, around(effects));
    }

    @Override
    public void onProposed(long id, Bytes command, Effects<PaxosMessage> effects) {
        core.onProposed(id, command, around(effects));
    }

    @Override
    public void onDurable(long lsn, Effects<PaxosMessage> effects) {
        witness.durable(lsn);
        core.onDurable(lsn, around(effects));
    }

    @Override
    public void onApplied(long position, Effects<PaxosMessage> effects) {
        core.onApplied(position, around(effects));
    }

    @Override
    public void onApplyStalled(boolean isStalled, Effects<PaxosMessage> effects) {
        core.onApplyStalled(isStalled, around(effects));
    }

    @Override
    public void onLoaded(long firstLsn, List<Bytes> records, Effects<PaxosMessage> effects) {
        core.onLoaded(firstLsn, records, around(effects));
    }

    @Override
    public void onSnapshotTaken(SnapshotInfo snapshot, Effects<PaxosMessage> effects) {
        core.onSnapshotTaken(snapshot, around(effects));
    }

    @Override
    public void onSnapshotOffered(
            NodeId from, PaxosMessage message, SnapshotInfo snapshot, Effects<PaxosMessage> effects) {
        core.onSnapshotOffered(from, message, snapshot, around(effects));
    }

    @Override
    public void onSnapshotInstalled(NodeId from, SnapshotInfo snapshot, Effects<PaxosMessage> effects) {
        core.onSnapshotInstalled(from, snapshot, around(effects));
    }

    @Override
    public void onSnapshotSent(NodeId to, SnapshotInfo snapshot, boolean complete, Effects<PaxosMessage> effects) {
        core.onSnapshotSent(to, snapshot, complete, around(effects));
    }

    @Override
    public void onMembershipRequested(long id, MembershipChange change, Effects<PaxosMessage> effects) {
        core.onMembershipRequested(id, change, around(effects));
    }

    @Override
    public void onTransferRequested(long id, NodeId target, Effects<PaxosMessage> effects) {
        core.onTransferRequested(id, target, around(effects));
    }

    @Override
    public long quietTicks() {
        return core.quietTicks();
    }

    @Override
    public boolean isNextTickUrgent() {
        return core.isNextTickUrgent();
    }

    @Override
    public void onForwardedBy(NodeId peer) {
        core.onForwardedBy(peer);
    }

    @Override
    public int electionTicks() {
        return core.electionTicks();
    }

    @Override
    public void onRoundTrip(int ticks, Effects<PaxosMessage> effects) {
        core.onRoundTrip(ticks, effects);
    }

    @Override
    public void onPeerRoundTrip(NodeId peer, int ticks, Effects<PaxosMessage> effects) {
        core.onPeerRoundTrip(peer, ticks, effects);
    }

    @Override
    public void onPeerAlive(NodeId peer, Effects<PaxosMessage> effects) {
        core.onPeerAlive(peer, effects);
    }

    @Override
    public void onLeaderDown(Effects<PaxosMessage> effects) {
        core.onLeaderDown(effects);
    }

    @Override
    public void onCampaign(int round, Effects<PaxosMessage> effects) {
        core.onCampaign(round, effects);
    }

    @Override
    public void checkInvariants() {
        core.checkInvariants();
    }

    @Override
    public CoreStatus status() {
        return core.status();
    }

    @Override
    public String explain() {
        return core.explain();
    }
}
