package io.quorate.server.digest;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.api.StateMachine;
import io.quorate.kv.state.VersionedStore;
import io.quorate.runtime.digest.DigestedStateMachine;
import io.quorate.runtime.digest.IntervalDigests;
import io.quorate.runtime.digest.RequestedDigests;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.thread.Scheduler;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The latest digests of this replica's state. A standalone node takes none. */
public final class LatestDigests implements NodeInfoPart {

    private static final long WAIT_MILLIS_MAX = 3_000;

    private final Optional<IntervalDigests> digests;
    private final RequestedDigests requested;
    private final VersionedStore store;
    private final Scheduler scheduler;

    public LatestDigests(
            NodeConfig config, VersionedStore store, Executor executor, Scheduler scheduler) {
        this.requested = new RequestedDigests(store::view, executor);
        this.store = store;
        this.scheduler = scheduler;
        this.digests =
                config.digestInterval() == 0
                        ? Optional.empty()
                        : Optional.of(
                                new IntervalDigests(
                                        config.digestInterval(),
                                        store::view,
                                        executor,
                                        scheduler::nanoTime));
    }

    /**
     * Wraps {@code machine} so that digests of its state are taken at regular and at requested
     * positions.
     */
    public StateMachine takenFrom(StateMachine machine) {
        return new DigestedStateMachine(
                digests.isPresent() ? new DigestedStateMachine(machine, digests.get()) : machine,
                requested);
    }

    /** The digest at a position; empty if this replica has passed it, or does not reach it soon. */
    public CompletionStage<Optional<Bytes>> at(long position) {
        if (position == 0 || position <= store.appliedPosition()) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        CompletionStage<Optional<Bytes>> digest = requested.at(position);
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
        recent().forEach(
                        (position, digest) ->
                                info.putDigests(
                                        position, ByteString.copyFrom(digest.asByteBuffer())));
    }
}
