package io.quorate.server.disk;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineEvent;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotStore;
import io.quorate.kv.KvException;
import io.quorate.kv.KvStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.StoredGroup;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reports a concern if this node's snapshots fail, or will fail for lack of space, since its log then grows until the
 * disk is full. A damaged snapshot is reported too, and replaced.
 */
public final class SnapshotWatch implements NodeService, StatusPart {

    private static final long SPACE_PERIOD_MILLIS = 1_000;
    private static final long DAMAGE_PERIOD_MILLIS = 1_000;
    private static final long SIZE_PERIOD_MILLIS = 10_000;

    /**
     * Measuring a busy store reads thousands of its entries. So while it has room to double, and to grow by
     * {@link #AMPLE_BYTES} too, it is measured only in one period of this many.
     */
    private static final int AMPLE_PERIODS = 12;

    private static final long AMPLE_BYTES = 4L << 30;

    private static final String COMMAND = "quorate cluster snapshot";

    /** A failed snapshot. Of consecutive failures of the same kind, only the first is kept. */
    private record Failure(boolean lacksSpace, String detail) {}

    private final NodeId self;
    private final ConsensusEngine engine;
    private final LongSupplier spareBytes;
    private final LongSupplier stateBytes;
    private final BooleanSupplier findsDamage;
    private final Scheduler scheduler;

    private volatile long knownStateBytes;
    private final AtomicLong sizePeriods = new AtomicLong();
    private volatile boolean isCramped;
    private volatile boolean isDamaged;
    private volatile @Nullable Failure failure;

    public SnapshotWatch(NodeId self, SwitchableEngine engine, StoredGroup log, KvStore store, Scheduler scheduler) {
        this(
                self,
                engine,
                log.storage()::spareBytes,
                () -> bytesOf(store),
                () -> hasDamagedSnapshot(engine),
                scheduler);
    }

    SnapshotWatch(
            NodeId self,
            ConsensusEngine engine,
            LongSupplier spareBytes,
            LongSupplier stateBytes,
            BooleanSupplier findsDamage,
            Scheduler scheduler) {
        this.self = self;
        this.engine = engine;
        this.spareBytes = spareBytes;
        this.stateBytes = stateBytes;
        this.findsDamage = findsDamage;
        this.scheduler = scheduler;
    }

    private static boolean hasDamagedSnapshot(SwitchableEngine engine) {
        try {
            return engine.generation()
                    .map(engine::snapshots)
                    .filter(SnapshotStore::isDamaged)
                    .isPresent();
        } catch (ConsensusException closedMeanwhile) {
            return false;
        }
    }

    private static long bytesOf(KvStore store) {
        long bytes = 0;
        for (String family : store.columnFamilies()) {
            try {
                bytes += store.size(family).bytes();
            } catch (KvException | ConsensusException | UncheckedIOException unknown) {
                // Skip this column family: it was dropped meanwhile, or it is damaged, and then the
                // scrub reports the damage.
            }
        }
        return bytes;
    }

    @Override
    public void start() {
        engine.addListener(this::onEvent);
        scheduler.everyBlocking(SIZE_PERIOD_MILLIS, this::measureState);
        // The next snapshot may need room for the entire store: after the store has compacted its
        // files, even a checkpoint shares none with the previous checkpoint.
        scheduler.everyBlocking(SPACE_PERIOD_MILLIS, () -> isCramped = spareBytes.getAsLong() < knownStateBytes);
        scheduler.everyBlocking(DAMAGE_PERIOD_MILLIS, this::checkForDamage);
    }

    private void measureState() {
        boolean isAmple = spareBytes.getAsLong() > 2 * knownStateBytes + AMPLE_BYTES;
        if (sizePeriods.getAndIncrement() % AMPLE_PERIODS == 0 || !isAmple) {
            knownStateBytes = stateBytes.getAsLong();
        }
    }

    private void checkForDamage() {
        boolean wasDamaged = isDamaged;
        isDamaged = findsDamage.getAsBoolean();
        // If this snapshot fails, the engine retries it.
        if (isDamaged && !wasDamaged) {
            engine.snapshot();
        }
    }

    private void onEvent(EngineEvent event) {
        switch (event.kind()) {
            case SNAPSHOT_TAKEN, SNAPSHOT_INSTALLED -> failure = null;
            case SNAPSHOT_LACKS_SPACE -> failed(new Failure(true, event.detail()));
            case SNAPSHOT_FAILED -> failed(new Failure(false, event.detail()));
            default -> {}
        }
    }

    private void failed(Failure newest) {
        Failure known = failure;
        if (known == null || known.lacksSpace() != newest.lacksSpace()) {
            failure = newest;
        }
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        Failure known = failure;
        if (isCramped || (known != null && known.lacksSpace())) {
            StatusPart.concern(
                    status,
                    ConcernKind.SNAPSHOT_ROOM,
                    "node " + self + " has no room for a snapshot, without which its log keeps growing",
                    "free as much disk space as its store takes, or enlarge the disk; then take a snapshot",
                    COMMAND);
        }
        if (known != null && !known.lacksSpace()) {
            StatusPart.concern(
                    status,
                    ConcernKind.SNAPSHOT_FAILURE,
                    "the snapshots of node "
                            + self
                            + " fail ("
                            + known.detail()
                            + ")"
                            + (isDamaged ? ", and its last one is damaged" : ""),
                    "remove the cause, and take a snapshot",
                    COMMAND);
        } else if (isDamaged) {
            StatusPart.concern(
                    status,
                    ConcernKind.SNAPSHOT_FAILURE,
                    "the snapshot of node " + self + " is damaged; its log names the file",
                    "check its disk; if the node does not replace the snapshot by itself, take one",
                    COMMAND);
        }
    }
}
