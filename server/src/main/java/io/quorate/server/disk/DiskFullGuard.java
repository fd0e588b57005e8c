package io.quorate.server.disk;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.server.disk.DiskFullPolicy.Disk;
import io.quorate.server.disk.DiskFullPolicy.Voter;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.thread.Scheduler;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@link DiskFullPolicy} once a second while this node leads: it refuses writes, or
 * transfers leadership to a voter with space. Reports this node's disk to its peers.
 */
public final class DiskFullGuard implements NodeService, NodeInfoPart {
    private static final Logger LOG = LoggerFactory.getLogger(DiskFullGuard.class);
    private static final long PERIOD_MILLIS = 1_000;

    /**
     * A voter that has not reported whether its disk is full counts as down after this long without
     * a message.
     */
    private static final long DOWN_MILLIS = 3_000;

    private static final int RETRY_ROUNDS = 10;

    private final ConsensusEngine engine;
    private final ReplicatedDatabase database;
    private final LocalDisk disk;
    private final PeerDirectory peers;
    private final Scheduler scheduler;

    /** The voters to which a transfer of leadership has failed, such as those with priority 0. */
    private final Set<NodeId> unwilling = ConcurrentHashMap.newKeySet();

    private CompletableFuture<?> transfer = CompletableFuture.completedFuture(null);

    private long roundsWithoutSuccessor;
    private volatile Optional<ConsensusError> refusal = Optional.empty();

    public DiskFullGuard(
            ConsensusEngine engine,
            ReplicatedDatabase database,
            LocalDisk disk,
            PeerDirectory peers,
            Scheduler scheduler) {
        this.engine = engine;
        this.database = database;
        this.disk = disk;
        this.peers = peers;
        this.scheduler = scheduler;
    }

    @Override
    public void start() {
        scheduler.every(PERIOD_MILLIS, this::decide);
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        info.setDiskFull(disk.isFull());
    }

    /** The error with which this node refuses writes while it leads; empty if it takes them. */
    public Optional<ConsensusError> refusal() {
        return refusal;
    }

    private void refuseWrites(Optional<ConsensusError> error) {
        refusal = error;
        database.refuseWrites(error);
    }

    private void decide() {
        EngineStatus status = engine.status();
        if (!status.leading()) {
            unwilling.clear();
            refuseWrites(Optional.empty());
            return;
        }
        List<Voter> voters =
                status.membership().voters().stream()
                        .map(id -> new Voter(id, diskOf(id, status)))
                        .toList();
        DiskFullPolicy policy =
                DiskFullPolicy.of(
                        status.node(), voters, engine.quorum(), id -> matched(status, id));
        refuseWrites(policy.refusal());
        if (policy.successor().isEmpty() && ++roundsWithoutSuccessor % RETRY_ROUNDS == 0) {
            unwilling.clear();
        }
        policy.successor()
                .filter(next -> transfer.isDone())
                .ifPresent(next -> transferTo(next, status.node()));
    }

    private Disk diskOf(NodeId voter, EngineStatus status) {
        Optional<Boolean> isFull =
                voter.equals(status.node()) ? Optional.of(disk.isFull()) : peers.isDiskFull(voter);
        // A voter that did not accept leadership is reported as UNKNOWN: it still counts as having
        // space, but is not chosen as the next leader again.
        Disk withSpace = unwilling.contains(voter) ? Disk.UNKNOWN : Disk.HAS_SPACE;
        return isFull.map(full -> full ? Disk.FULL : withSpace)
                .orElse(isInContact(status, voter) ? Disk.UNKNOWN : Disk.DOWN);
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
        LOG.info("node {} lets node {} lead, which has disk space for writes", self, successor);
        transfer =
                engine.transferLeadership(successor)
                        .toCompletableFuture()
                        .whenComplete(
                                (done, failure) -> {
                                    if (failure != null) {
                                        unwilling.add(successor);
                                        LOG.warn(
                                                "node {} could not let node {} lead: {}",
                                                self,
                                                successor,
                                                failure.getMessage());
                                    }
                                });
    }
}
