package io.quorate.runtime.repair;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.InvariantViolation;
import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.storage.Holdings;
import io.quorate.runtime.storage.RepairableStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs in the background beside the engines of a storage. It scrubs the node's files for damage, replaces a damaged
 * snapshot with a new one, and serves commands and snapshots to damaged peers.
 */
public final class Scrubber implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final int SNAPSHOT_PAUSE_TICKS = 5;
    private static final long PAUSE_NANOS_MAX = 300_000_000_000L;
    private static final int BLANKS_MAX = 1_024;

    /** How long a node with a damaged log keeps running to take a final snapshot. */
    private static final long LAST_SNAPSHOT_NANOS = 60_000_000_000L;

    /** Callbacks to the node that runs the scrubber. They may be called on any thread. */
    public interface Owner {

        /**
         * Checks the next part of the state machine's files, and returns the number of bytes checked.
         *
         * @throws ConsensusException with {@link ConsensusError.Corrupt} if the files are damaged
         */
        long scrubState();

        /** Proposes a no-op command. */
        void proposeBlank();

        /** Proposes a no-op command in the group that owns {@code log}. */
        default void proposeBlank(int log) {
            proposeBlank();
        }

        /**
         * Reports that the log is damaged. From now on the node must not respond to clients or peers, while its engine
         * takes a final snapshot.
         */
        void withdraw(ConsensusError why);

        /** Reports damage that was repaired while the node was running. */
        void repaired(String what);

        /** Stops the node. If the error is {@link ConsensusError.Corrupt}, the next start repairs the storage. */
        void stop(ConsensusError why);
    }

    /**
     * The pace of the scrub.
     *
     * @param tick the minimum time between two scrub steps
     * @param share the fraction of time spent scrubbing; 0 disables the scrub
     */
    public record Pace(Duration tick, double share) {}

    private final RepairableStorage storage;
    private final Holdings holdings;
    private final IntFunction<Optional<ConsensusEngine>> engines;

    /** The engine, if the storage holds only one group; empty if many groups share it. */
    private final Optional<ConsensusEngine> onlyEngine;

    /** The searches at peers, and the callers that wait for them. */
    private final Map<PeerSearch<?>, CompletableFuture<Void>> fetches = new LinkedHashMap<>();

    private final RepairLink link;
    private final Pace pace;
    private final Owner owner;
    private final RepairSource source;
    private final AtomicLong scrubbedBytes = new AtomicLong();
    private long scrubNanos;
    private long damagedTicks;
    private boolean hasFoundDamage;
    private boolean isStopping;

    /** Creates a scrubber that does nothing until {@link #start}. */
    public Scrubber(RepairableStorage storage, ConsensusEngine engine, RepairLink link, Pace pace, Owner owner) {
        this(storage, storage, log -> Optional.of(engine), Optional.of(engine), link, pace, owner);
    }

    /**
     * Creates a scrubber for a storage that many groups share.
     *
     * @param engines returns the running engine of a log, given the number that identifies the log on all nodes (see
     *     {@link LogDirectory})
     */
    public Scrubber(
            RepairableStorage storage,
            LogDirectory directory,
            IntFunction<Optional<ConsensusEngine>> engines,
            RepairLink link,
            Pace pace,
            Owner owner) {
        this(storage, new NamedHoldings(storage, directory), engines, Optional.empty(), link, pace, owner);
    }

    private Scrubber(
            RepairableStorage storage,
            Holdings holdings,
            IntFunction<Optional<ConsensusEngine>> engines,
            Optional<ConsensusEngine> onlyEngine,
            RepairLink link,
            Pace pace,
            Owner owner) {
        this.storage = storage;
        this.holdings = holdings;
        this.engines = engines;
        this.onlyEngine = onlyEngine;
        this.link = link;
        this.pace = pace;
        this.owner = owner;
        this.source = new RepairSource(holdings, link);
    }

    /** Starts scrubbing and serving peers. Call it after the engine has started. */
    public void start() {
        scrubNanos = link.lanes().nanoTime() + pace.tick.toNanos();
        link.listen(this::receive);
        link.lanes().loop(this::tick);
    }

    /** The bytes that the scrub has checked so far. */
    public long scrubbedBytes() {
        return scrubbedBytes.get();
    }

    private void receive(NodeId from, RepairMessage message) {
        try {
            source.respond(from, message);
            advanceFetches(search -> search.receive(from, message));
        } catch (InvariantViolation e) {
            stop(new ConsensusError.InvariantBroken(e.toString()));
            return;
        }
        if (message instanceof RepairMessage.Search search
                && search.fromLsn() == 0
                && holdings.format(search.log()).isPresent()
                && search.snapshotMin() > intactSnapshotPosition(search.log())) {
            engines.apply(search.log())
                    .ifPresent(engine -> reachSnapshotAt(search.snapshotMin(), engine, search.log()));
        }
    }

    private long intactSnapshotPosition(int log) {
        SnapshotStore store = holdings.snapshots(log);
        return store.isUnfitForPeers()
                ? 0
                : store.current().map(SnapshotInfo::position).orElse(0L);
    }

    /**
     * Takes a snapshot if this node has applied {@code position}, because a damaged peer needs a snapshot at that
     * position or later. If only that peer had the command at {@code position}, the group may not have got that far.
     * The leader then proposes no-ops until the position is decided, so that a snapshot can cover it and the lost
     * command no longer matters.
     */
    private void reachSnapshotAt(long position, ConsensusEngine engine, int log) {
        EngineStatus status = engine.status();
        if (status.applied() >= position) {
            engine.snapshot();
        } else if (status.leading()) {
            for (long left = Math.min(BLANKS_MAX, position - status.decided()); left > 0; left--) {
                owner.proposeBlank(log);
            }
        }
    }

    /**
     * Fetches a peer's snapshot to replace the damaged snapshot of a log on which no engine is running. Cancelling the
     * result ends the search.
     */
    public CompletableFuture<Void> fetchSnapshot(int log, List<NodeId> peers, Consumer<String> progress) {
        return fetch(new DamagedSnapshot(log, holdings.snapshots(log)), peers, progress);
    }

    /** As {@link #fetchSnapshot}, for what a log with gaps lacks. */
    public CompletableFuture<Void> fetchCommands(GapRepair repair, List<NodeId> peers, Consumer<String> progress) {
        return fetch(repair.plan(), peers, progress);
    }

    private CompletableFuture<Void> fetch(Missing missing, List<NodeId> peers, Consumer<String> progress) {
        CompletableFuture<Void> fetched = new CompletableFuture<>();
        link.lanes().loop(() -> {
            fetches.put(new PeerSearch<>(missing, link, peers, progress), fetched);
            advanceFetches(search -> {});
        });
        return fetched;
    }

    private interface FetchStep {
        void run(PeerSearch<?> search) throws IOException;
    }

    private void advanceFetches(FetchStep step) {
        fetches.values().removeIf(CompletableFuture::isDone);
        new LinkedHashMap<>(fetches).forEach((search, fetched) -> {
            try {
                step.run(search);
                search.advance();
                if (search.plan().isComplete()) {
                    fetched.complete(null);
                }
            } catch (IOException | ConsensusException e) {
                fetched.completeExceptionally(e);
            }
        });
    }

    private void tick() {
        // A log that commits nothing would not notice the loss of its folder.
        if (isStopping || !storage.checkFolder()) {
            return;
        }
        link.lanes().loopAfter(pace.tick.toNanos(), this::tick);
        try {
            storage.syncOutlines();
        } catch (IOException e) {
            stop(new ConsensusError.StorageFailed("the outlines of the log cannot be synced: " + e));
            return;
        }
        source.releaseIdle();
        advanceFetches(search -> {});
        if (hasFoundDamage) {
            return;
        }
        long begun = link.lanes().nanoTime();
        if (pace.share > 0 && begun - scrubNanos >= 0) {
            scrub();
            scrubNanos = begun + Math.min(PAUSE_NANOS_MAX, (long) ((link.lanes().nanoTime() - begun) / pace.share));
        }
        replaceDamagedSnapshot();
    }

    private void scrub() {
        try {
            scrubbedBytes.addAndGet(owner.scrubState());
        } catch (ConsensusException e) {
            stop(e.error());
            return;
        } catch (UncheckedIOException e) {
            LOG.warn("the scrub skips a file of the state: {}", e.getMessage());
        }
        try {
            scrubbedBytes.addAndGet(storage.scrub());
        } catch (ConsensusException e) {
            LOG.warn("the scrub has found damage: {}", e.getMessage());
            hasFoundDamage = true;
            link.lanes().loopAfter(LAST_SNAPSHOT_NANOS, () -> stop(e.error()));
            owner.withdraw(e.error());
            onlyEngine.ifPresentOrElse(engine -> stopAfterSnapshot(engine, e.error(), -1), () -> stop(e.error()));
        } catch (DiskFullException | FileSystemException | ClosedChannelException e) {
            LOG.warn("the scrub skips a file: {}", e.toString());
        } catch (IOException e) {
            // This may be a failed sync, which the next scrub step must not retry.
            stop(new ConsensusError.StorageFailed("the disk has failed during the scrub: " + e));
        }
    }

    /**
     * Takes snapshots until the snapshot's position stops advancing, then stops the node. The repair of the damaged log
     * at the next start then needs no peer for commands that were applied. One snapshot is not enough: it may have
     * started before the latest commands were applied, or commands in flight may be applied after it.
     */
    private void stopAfterSnapshot(ConsensusEngine engine, ConsensusError why, long before) {
        engine.snapshot()
                .whenComplete((position, failure) -> link.lanes().loop(() -> {
                    if (failure == null && position > before) {
                        stopAfterSnapshot(engine, why, position);
                    } else {
                        stop(why);
                    }
                }));
    }

    private void stop(ConsensusError why) {
        isStopping = true;
        owner.stop(why);
    }

    private void replaceDamagedSnapshot() {
        // Check hasDamagedSnapshot first, because listing the logs of many groups is slow.
        List<Integer> damaged = storage.hasDamagedSnapshot()
                ? holdings.formats().keySet().stream()
                        .filter(log -> holdings.snapshots(log).isDamaged())
                        .toList()
                : List.of();
        if (!damaged.isEmpty()) {
            if (damagedTicks == 0) {
                LOG.warn("the snapshot is damaged or missing, so another one is taken");
            }
            if (damagedTicks++ % SNAPSHOT_PAUSE_TICKS == 0) {
                damaged.stream()
                        .flatMap(log -> engines.apply(log).stream())
                        .distinct()
                        .forEach(ConsensusEngine::snapshot);
            }
        } else if (damagedTicks > 0) {
            damagedTicks = 0;
            owner.repaired("the snapshot was damaged or missing, and a new one has replaced it");
        }
    }

    /** Stops the lanes on which the scrubber runs. Call it before closing the storage. */
    @Override
    public void close() {
        link.close();
        source.close();
        fetches.values().forEach(fetched -> fetched.completeExceptionally(new ConsensusError.Closed().asException()));
    }
}
