package io.quorate.server.disk;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.disk.DiskFullPolicy.Disk;
import io.quorate.server.disk.DiskFullPolicy.Voter;
import io.quorate.server.kv.HistoryRelease;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link DiskFullPolicy} at least once a second while this node leads: it screens writes, or transfers
 * leadership to a voter with space. Reports this node's disk to its peers. A full quota screens writes in the same way.
 */
public final class DiskFullGuard implements NodeService, NodeInfoPart {
    private static final Logger LOG = LoggerFactory.getLogger(DiskFullGuard.class);
    private static final long PERIOD_MILLIS = 1_000;

    /** A voter that has not reported whether its disk is full counts as down after this long without a message. */
    private static final long DOWN_MILLIS = 3_000;

    /** The period while a voter's disk {@link LocalDisk#isTight}. */
    private static final long TIGHT_PERIOD_MILLIS = 50;

    /** The period of {@link #retry}. */
    private static final long RETRY_MILLIS = 10_000;

    /**
     * What the guard uses of its node.
     *
     * @param hasLog false for a standalone node
     */
    public record NodeParts(
            LocalDisk disk, PeerDirectory peers, Readers readers, Scheduler scheduler, boolean hasLog) {}

    private final ConsensusEngine engine;
    private final ReplicatedDatabase database;
    private final LocalDisk disk;
    private final PeerDirectory peers;
    private final Scheduler scheduler;
    private final boolean hasLog;
    private final HistoryFlush history;
    private final FullDiskScreen screen;
    private final RecurringTask task;

    /** The voters to which a transfer of leadership has failed, such as those with priority 0. */
    private final Set<NodeId> unwilling = ConcurrentHashMap.newKeySet();

    private CompletableFuture<?> transfer = CompletableFuture.completedFuture(null);

    /** Whether another leader may have let deletions through since the disks last had space. */
    private boolean mayHaveMissedRemovals = true;

    private boolean refusesForDisks;
    private long snapshotPosition;
    private long retriedNanos;
    private volatile boolean leadsFullVoter;
    private volatile Optional<DiskFullPolicy.Refusal> ofQuota = Optional.empty();
    private volatile Optional<ConsensusException> refusal = Optional.empty();

    public DiskFullGuard(ConsensusEngine engine, ReplicatedDatabase database, VersionedStore store, NodeParts node) {
        this.engine = engine;
        this.database = database;
        this.disk = node.disk();
        this.peers = node.peers();
        this.scheduler = node.scheduler();
        this.hasLog = node.hasLog();
        this.history = new HistoryFlush(store::historyExtent, this::proposeNoOp, () -> leadsFullVoter, scheduler);
        this.screen = new FullDiskScreen(
                store::tryOut, history::onRemoval, node.readers().forQueries(), scheduler::nanoTime);
        this.task = new RecurringTask(scheduler, PERIOD_MILLIS, this::check);
    }

    @Override
    public void start() {
        retriedNanos = scheduler.nanoTime();
        task.runWithin(0);
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        info.setDiskFull(disk.isFull()).setDiskExhausted(disk.isExhausted()).setDiskTight(disk.isTight());
    }

    /** The error with which this node refuses to add data while it leads; empty if it takes all writes. */
    public Optional<ConsensusException> refusal() {
        return refusal;
    }

    /** Sets the beginning of the error for the namespace's full quota; empty while it has room. */
    public void setFullQuota(Optional<String> subject) {
        ofQuota = subject.map(words -> new DiskFullPolicy.Refusal(words, true, true));
        task.runWithin(0);
    }

    private void refuseWrites(Optional<DiskFullPolicy.Refusal> ofDisks) {
        if (hasLog && ofDisks.isPresent() && !refusesForDisks) {
            history.logHasGrown();
        }
        refusesForDisks = ofDisks.isPresent();
        Optional<DiskFullPolicy.Refusal> why = ofDisks.or(() -> ofQuota);
        refusal = why.map(DiskFullPolicy.Refusal::error);
        why.ifPresent(screen::refuseWith);
        database.screenWrites(why.map(present -> screen));
    }

    private CompletionStage<Long> check() {
        EngineStatus status = engine.status();
        if (status.leading()) {
            decide(status);
        } else {
            unwilling.clear();
            leadsFullVoter = false;
            mayHaveMissedRemovals = true;
            refuseWrites(Optional.empty());
        }
        if (!hasLog || (ofQuota.isPresent() && !refusesForDisks) || status.snapshotPosition() != snapshotPosition) {
            snapshotPosition = status.snapshotPosition();
            screen.renewAllowance();
        }
        if (scheduler.isIdle()) {
            scheduler.afterPeriod(PERIOD_MILLIS, () -> task.runWithin(0));
            return RecurringTask.againAfter(RecurringTask.IDLE);
        }
        boolean isTight =
                disk.isTight() || status.membership().voters().stream().anyMatch(peers::isDiskTight);
        return RecurringTask.againAfter(isTight ? TIGHT_PERIOD_MILLIS : PERIOD_MILLIS);
    }

    private void decide(EngineStatus status) {
        List<Voter> voters = status.membership().voters().stream()
                .map(id -> new Voter(id, diskOf(id, status), !unwilling.contains(id)))
                .toList();
        DiskFullPolicy policy = DiskFullPolicy.of(status.node(), voters, engine.quorum(), id -> matched(status, id));
        refuseWrites(policy.refusal());
        leadsFullVoter = voters.stream().anyMatch(voter -> voter.disk() == Disk.FULL);
        if (policy.refusal().isPresent() && mayHaveMissedRemovals) {
            history.onRemoval();
            mayHaveMissedRemovals = false;
        } else if (policy.refusal().isEmpty() && voters.stream().noneMatch(voter -> voter.disk() == Disk.UNKNOWN)) {
            if (ofQuota.isEmpty()) {
                screen.forgetGrowth();
            }
            mayHaveMissedRemovals = false;
        }
        if (policy.successor().isEmpty()
                && scheduler.nanoTime() - retriedNanos >= TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS)) {
            retry();
        }
        policy.successor().filter(next -> transfer.isDone()).ifPresent(next -> transferTo(next, status.node()));
    }

    /**
     * Gives unwilling voters another chance. Also proposes a no-op for the {@link SpaceRecovery} of full voters, since
     * a snapshot replaces only one of an earlier position.
     */
    private void retry() {
        retriedNanos = scheduler.nanoTime();
        unwilling.clear();
        if (leadsFullVoter && hasLog) {
            proposeNoOp();
        }
    }

    private CompletionStage<Long> proposeNoOp() {
        return database.execute(HistoryRelease.NO_OP, Optional.empty());
    }

    private Disk diskOf(NodeId voter, EngineStatus status) {
        boolean isSelf = voter.equals(status.node());
        Optional<Boolean> isFull = isSelf ? Optional.of(disk.isFull()) : peers.isDiskFull(voter);
        if (isFull.isEmpty()) {
            return isInContact(status, voter) ? Disk.UNKNOWN : Disk.DOWN;
        }
        if (isFull.get()) {
            return (isSelf ? disk.isExhausted() : peers.isDiskExhausted(voter)) ? Disk.EXHAUSTED : Disk.FULL;
        }
        return Disk.HAS_SPACE;
    }

    private static boolean isInContact(EngineStatus status, NodeId voter) {
        return status.peers().stream()
                .filter(peer -> peer.id().equals(voter))
                .mapToLong(EngineStatus.Peer::sinceContactMillis)
                .anyMatch(millis -> millis >= 0 && millis < DOWN_MILLIS);
    }

    private static long matched(EngineStatus status, NodeId voter) {
        return status.peers().stream()
                .filter(peer -> peer.id().equals(voter))
                .mapToLong(EngineStatus.Peer::matched)
                .findFirst()
                .orElse(0);
    }

    private void transferTo(NodeId successor, NodeId self) {
        LOG.info("node {} lets node {} lead, which has more disk space", self, successor);
        transfer = engine.transferLeadership(successor).toCompletableFuture().whenComplete((done, failure) -> {
            if (failure != null) {
                unwilling.add(successor);
                LOG.warn("node {} could not let node {} lead: {}", self, successor, failure.getMessage());
            }
        });
    }
}
