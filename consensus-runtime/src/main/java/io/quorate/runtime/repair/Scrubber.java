package io.quorate.runtime.repair;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.InvariantViolation;
import io.quorate.runtime.storage.DiskFullException;
import io.quorate.runtime.storage.RepairableStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs in the background beside an engine. It scrubs the node's files for damage, replaces a
 * damaged snapshot with a new one, and serves commands and snapshots to damaged peers.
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
         * Checks the next part of the state machine's files, and returns the number of bytes
         * checked.
         *
         * @throws ConsensusException with {@link ConsensusError.Corrupt} if the files are damaged
         */
        long scrubState();

        /** Proposes a no-op command. */
        void proposeBlank();

        /**
         * Reports that the log is damaged. From now on the node must not respond to clients or
         * peers, while its engine takes a final snapshot.
         */
        void withdraw(ConsensusError why);

        /** Reports damage that was repaired while the node was running. */
        void repaired(String what);

        /**
         * Stops the node. If the error is {@link ConsensusError.Corrupt}, the next start repairs
         * the storage.
         */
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
    private final ConsensusEngine engine;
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
    public Scrubber(
            RepairableStorage storage,
            ConsensusEngine engine,
            RepairLink link,
            Pace pace,
            Owner owner) {
        this.storage = storage;
        this.engine = engine;
        this.link = link;
        this.pace = pace;
        this.owner = owner;
        this.source = new RepairSource(storage, link);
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
        } catch (InvariantViolation e) {
            stop(new ConsensusError.InvariantBroken(e.toString()));
            return;
        }
        if (message instanceof RepairMessage.Search search
                && search.fromLsn() == 0
                && storage.formats().containsKey(search.log())
                && search.snapshotMin() > intactSnapshotPosition(search.log())) {
            reachSnapshotAt(search.snapshotMin());
        }
    }

    private long intactSnapshotPosition(int log) {
        SnapshotStore store = storage.snapshots(log);
        return store.isDamaged() ? 0 : store.current().map(SnapshotInfo::position).orElse(0L);
    }

    /**
     * Works toward a snapshot at {@code position} or later, for a damaged peer. If only that peer
     * had the command at this position, the leader fills the position with no-ops, so that the lost
     * command no longer matters.
     */
    private void reachSnapshotAt(long position) {
        EngineStatus status = engine.status();
        if (status.applied() >= position) {
            engine.snapshot();
        } else if (status.leading()) {
            for (long left = Math.min(BLANKS_MAX, position - status.decided()); left > 0; left--) {
                owner.proposeBlank();
            }
        }
    }

    private void tick() {
        if (isStopping) {
            return;
        }
        link.lanes().loopAfter(pace.tick.toNanos(), this::tick);
        try {
            storage.syncOutlines();
        } catch (IOException e) {
            stop(
                    new ConsensusError.StorageFailed(
                            "the outlines of the log cannot be synced: " + e));
            return;
        }
        source.releaseIdle();
        if (hasFoundDamage) {
            return;
        }
        long begun = link.lanes().nanoTime();
        if (pace.share > 0 && begun - scrubNanos >= 0) {
            scrub();
            scrubNanos =
                    begun
                            + Math.min(
                                    PAUSE_NANOS_MAX,
                                    (long) ((link.lanes().nanoTime() - begun) / pace.share));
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
            stopAfterSnapshot(e.error(), -1);
        } catch (DiskFullException | FileSystemException | ClosedChannelException e) {
            LOG.warn("the scrub skips a file: {}", e.toString());
        } catch (IOException e) {
            // This may be a failed sync, which the next scrub step must not retry.
            stop(new ConsensusError.StorageFailed("the disk has failed during the scrub: " + e));
        }
    }

    /**
     * Takes snapshots until the snapshot's position stops advancing, then stops the node. The
     * repair then needs no peer for commands that were applied. One snapshot is not enough: it may
     * have started earlier, or commands in flight may be applied after it.
     */
    private void stopAfterSnapshot(ConsensusError why, long before) {
        engine.snapshot()
                .whenComplete(
                        (position, failure) ->
                                link.lanes()
                                        .loop(
                                                () -> {
                                                    if (failure == null && position > before) {
                                                        stopAfterSnapshot(why, position);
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
        if (storage.formats().keySet().stream()
                .anyMatch(log -> storage.snapshots(log).isDamaged())) {
            if (damagedTicks == 0) {
                LOG.warn("the snapshot is damaged or missing, so another one is taken");
            }
            if (damagedTicks++ % SNAPSHOT_PAUSE_TICKS == 0) {
                engine.snapshot();
            }
        } else if (damagedTicks > 0) {
            damagedTicks = 0;
            owner.repaired("the snapshot was damaged or missing, and a new one has replaced it");
        }
    }

    /** Closes the link's lanes. Call it before closing the storage. */
    @Override
    public void close() {
        link.close();
        source.close();
    }
}
