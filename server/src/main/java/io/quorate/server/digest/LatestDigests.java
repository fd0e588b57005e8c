package io.quorate.server.digest;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.OperationProgress;
import io.quorate.api.StateMachine;
import io.quorate.kv.StateDigest;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.digest.DigestedStateMachine;
import io.quorate.runtime.digest.SharedRun;
import io.quorate.runtime.support.OpenResults;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.thread.Scheduler;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;

/** The digests of this replica's state: on request, and at intervals unless the node is standalone. */
public final class LatestDigests implements NodeInfoPart {

    private static final long WAIT_MILLIS_MAX = 3_000;

    private final Optional<IntervalDigests> digests;
    private final RequestedDigests requested;
    private final SharedRun<StateDigest> present;
    private final OpenResults results = new OpenResults();
    private final DigestWorker worker;
    private final VersionedStore store;
    private final Scheduler scheduler;

    public LatestDigests(NodeConfig config, VersionedStore store, DigestWorker worker, Scheduler scheduler) {
        this.worker = worker;
        this.present = new SharedRun<>(this::hashPresent);
        this.requested = new RequestedDigests(store::view, worker);
        this.store = store;
        this.scheduler = scheduler;
        this.digests = config.digestInterval() == 0
                ? Optional.empty()
                : Optional.of(new IntervalDigests(config.digestInterval(), store::view, worker, scheduler::nanoTime));
        worker.onStop(() -> results.failAll(new ConsensusError.Closed()));
    }

    /** Wraps {@code machine} so that digests of its state are taken at regular and at requested positions. */
    public StateMachine takenFrom(StateMachine machine) {
        return new DigestedStateMachine(
                digests.isPresent() ? new DigestedStateMachine(machine, digests.get()) : machine, requested);
    }

    /** The digest of a state with all that is applied now. Requests that overlap share the work. */
    public CompletionStage<StateDigest> ofPresent() {
        long applied = store.appliedPosition();
        return present.request(running -> running.position() >= applied);
    }

    private CompletionStage<StateDigest> hashPresent() {
        try {
            return results.add(CompletableFuture.supplyAsync(store::digest, worker));
        } catch (RejectedExecutionException e) {
            throw new ConsensusException(new ConsensusError.Closed(), e);
        }
    }

    /** Empty unless a digest is being computed. Never blocks. */
    public Optional<OperationProgress> progress() {
        return worker.progress();
    }

    /** The digest at a position; empty if this replica has passed it, or does not reach it soon. */
    public CompletionStage<Optional<Bytes>> at(long position) {
        if (position == 0 || position <= store.appliedPosition()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        CompletionStage<Optional<Bytes>> digest =
                results.add(requested.at(position).toCompletableFuture());
        scheduler.after(WAIT_MILLIS_MAX, () -> requested.giveUp(position));
        return digest;
    }

    /** All digests that peers' reports can be compared with, by position. */
    SortedMap<Long, Bytes> kept() {
        return digests.map(IntervalDigests::kept).orElseGet(TreeMap::new);
    }

    /** The newest digests by position, which this node reports to its peers. */
    public SortedMap<Long, Bytes> recent() {
        return digests.map(IntervalDigests::recent).orElseGet(TreeMap::new);
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        recent().forEach((position, digest) -> info.putDigests(position, ByteString.copyFrom(digest.asByteBuffer())));
    }
}
