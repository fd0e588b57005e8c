package io.quorate.runtime.generation;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.generation.ControlMessage.Chunk;
import io.quorate.runtime.generation.ControlMessage.Fetch;
import io.quorate.runtime.generation.ControlMessage.GenerationReport;
import io.quorate.runtime.generation.ControlMessage.GenerationRequest;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.transfer.SnapshotFetcher;
import io.quorate.runtime.transfer.SnapshotSource;
import io.quorate.runtime.transfer.TransferTimer;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Both sides of catching up after a missed engine change. A lagging node asks its peers for their generation, fetches a
 * snapshot from one of them, and joins that generation. The other nodes respond, and serve their snapshot. Used on the
 * loop lane.
 */
final class GenerationCatchUp {

    private static final Logger LOG = LoggerFactory.getLogger(GenerationCatchUp.class);

    /**
     * A node that knows no leader for this long asks for its peers' generation, and repeats that at the same interval.
     */
    private static final long LEADERLESS_NANOS = 1_000_000_000L;

    private static final long FETCH_RETRY_NANOS = 300_000_000L;
    private static final long FETCH_TIMEOUT_NANOS = 5_000_000_000L;

    /** The transfer of the snapshot with which this node will join {@code generation}. */
    private record Transfer(Generation generation, SnapshotFetcher fetcher) {}

    private final GenerationFactory factory;
    private final Succession succession;
    private final ControlLink link;
    private final SnapshotSource source;
    private final TransferTimer timer;
    private @Nullable Transfer transfer;
    private volatile String obstacle = "";

    /** The membership version for which this node last took a snapshot. */
    private volatile long snapshotMembers;

    private long leaderSeenNanos;
    private long requestedNanos;

    GenerationCatchUp(GenerationFactory factory, Succession succession, ControlLink link, Lanes lanes) {
        long nowNanos = lanes.nanoTime();
        this.factory = factory;
        this.succession = succession;
        this.link = link;
        this.source = new SnapshotSource(
                link.chunkBytes(), factory.context().transport().transfers(), lanes::nanoTime, lanes::loopAfter);
        this.timer = new TransferTimer(FETCH_RETRY_NANOS, FETCH_TIMEOUT_NANOS, nowNanos);
        this.leaderSeenNanos = nowNanos;
        this.requestedNanos = nowNanos - LEADERLESS_NANOS;
    }

    /** Why this node cannot join its peers' generation; empty if nothing prevents it. May be called on any thread. */
    String obstacle() {
        return obstacle;
    }

    /** Whether a peer is fetching a snapshot, or has done so lately. */
    boolean isServing() {
        return !source.isIdle();
    }

    boolean isFetching() {
        return transfer != null;
    }

    /** Handles a message about catching up, and ignores all others. */
    void receive(NodeId from, ControlMessage message, long nowNanos) {
        if (message instanceof GenerationRequest request) {
            reportGeneration(from, request);
        } else if (message instanceof Fetch fetch) {
            SnapshotStore store = factory.stores().snapshots(succession.chain().current());
            // Positions keep growing across generations, so a position alone identifies a snapshot
            // of the group.
            source.serve(
                    from,
                    factory.context().group(),
                    store,
                    fetch,
                    (offset, bytes) -> link.send(from, new Chunk(fetch.position(), offset, bytes)));
        } else if (message instanceof GenerationReport report) {
            onReport(from, report, nowNanos);
        } else if (message instanceof Chunk chunk) {
            advanceTransfer(fetcher -> fetcher.onChunk(from, chunk), nowNanos);
        }
    }

    /** Handles retries and timeouts, and asks for the peers' generation if this node may have missed a change. */
    void poll(boolean hasLeader, long nowNanos) {
        source.closeIdle(nowNanos);
        advanceTransfer(fetcher -> {}, nowNanos);
        leaderSeenNanos = hasLeader ? nowNanos : leaderSeenNanos;
        boolean mayBeBehind =
                factory.router().newestSeen() > succession.chain().current().number()
                        || nowNanos - leaderSeenNanos >= LEADERLESS_NANOS;
        if (transfer == null && mayBeBehind && nowNanos - requestedNanos >= LEADERLESS_NANOS) {
            requestedNanos = nowNanos;
            sendToPeers(
                    factory.router().known(),
                    new GenerationRequest(succession.active().generation().number()));
        }
    }

    private void sendToPeers(Collection<Member> members, ControlMessage message) {
        members.stream()
                .map(Member::id)
                .filter(node -> !node.equals(link.self()))
                .forEach(node -> link.send(node, message));
    }

    // ---- the node that is up to date ----

    /** Notifies the members that this node has started a generation, and no longer needs their old engines. */
    void announce(Generation started) {
        sendToPeers(started.members().members(), new GenerationReport(started, null));
    }

    private void reportGeneration(NodeId to, GenerationRequest request) {
        Generation current = succession.chain().current();
        if (current.number() > request.generation()) {
            // Offer no snapshot while the old engine's log exists: catching up from that log is
            // cheaper. A restored generation is for the nodes that were restored.
            boolean offers = succession.chain().earlier().isEmpty()
                    && !current.isRestored()
                    && ensureSnapshotHasCurrentMembers();
            SnapshotStore store = factory.stores().snapshots(current);
            if (offers && store.isUnfitForPeers()) {
                succession.active().engine().snapshot();
            }
            Optional<SnapshotInfo> snapshot =
                    offers ? SnapshotSource.offer(store, current.start() + 1) : Optional.empty();
            link.send(to, new GenerationReport(current, snapshot.orElse(null)));
        }
    }

    /**
     * Starts a snapshot if the membership has changed since the stored one was taken, because a node that joins this
     * generation from a snapshot learns the members from it.
     *
     * @return whether the stored snapshot already has the current members
     */
    private boolean ensureSnapshotHasCurrentMembers() {
        RunningGeneration active = succession.active();
        long version = active.status().membership().version();
        if (version
                        == active.generation().versions()
                                + active.generation().members().version()
                || version == snapshotMembers) {
            return true;
        }
        active.engine().snapshot().whenComplete((position, failure) -> snapshotMembers = version);
        return false;
    }

    // ---- the node that is behind ----

    private void onReport(NodeId from, GenerationReport report, long nowNanos) {
        Generation later = report.generation();
        SnapshotInfo snapshot = report.snapshot();
        succession.onPeerStarted(from, later.number());
        if (transfer != null || snapshot == null || !succession.canJoin(later)) {
            return;
        }
        if (snapshot.position() <= later.start() || later.number() >= GenerationStorage.GENERATIONS_MAX) {
            LOG.warn("node {} sent an invalid offer: position {} of {}", from, snapshot.position(), later);
            return;
        }
        if (factory.engines().find(later.engine()).isEmpty()) {
            obstacle = "the others are in "
                    + later
                    + ", and this node does not have that engine; add its jar to the class"
                    + " path";
            return;
        }
        obstacle = "";
        if (factory.stores()
                .snapshotOf(later)
                .filter(own -> own.position() >= snapshot.position())
                .isPresent()) {
            // This node already has the snapshot: it fetched it, but crashed before joining.
            succession.join(later);
        } else {
            startTransfer(from, later, snapshot, nowNanos);
        }
    }

    private void startTransfer(NodeId from, Generation later, SnapshotInfo snapshot, long nowNanos) {
        try {
            transfer = new Transfer(
                    later,
                    new SnapshotFetcher(
                            from,
                            snapshot,
                            factory.stores().snapshots(later),
                            timer,
                            factory.context().transport().transfers(),
                            (position, offset) -> link.send(from, new Fetch(position, offset))));
        } catch (IOException e) {
            LOG.warn("the state of {} cannot be received: {}", later, e.getMessage());
        }
        advanceTransfer(fetcher -> {}, nowNanos);
    }

    /** Runs a step of the transfer, if there is one, and joins the generation once its snapshot is stored. */
    private void advanceTransfer(SnapshotFetcher.Step step, long nowNanos) {
        Transfer current = transfer;
        if (current == null) {
            return;
        }
        if (!succession.canJoin(current.generation)) {
            // This node has meanwhile caught up through its log, so an engine may now be using the
            // snapshot store that the transfer writes to.
            abortTransfer();
            return;
        }
        try {
            step.run(current.fetcher);
            if (current.fetcher.poll(nowNanos)) {
                transfer = null;
                succession.join(current.generation);
            }
        } catch (IOException e) {
            LOG.warn("the state of {} cannot be received: {}", current.generation, e.getMessage());
            abortTransfer();
        }
    }

    private void abortTransfer() {
        if (transfer != null) {
            transfer.fetcher.close();
            transfer = null;
        }
    }

    /** Closes all transfers. Call it after the lanes are closed. */
    void close() {
        source.close();
        abortTransfer();
    }
}
