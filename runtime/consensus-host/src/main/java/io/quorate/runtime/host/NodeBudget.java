package io.quorate.runtime.host;

import io.quorate.api.EngineContext;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.runtime.host.snapshot.Permits;
import io.quorate.runtime.host.snapshot.SnapshotBudget;
import io.quorate.runtime.platform.Lanes;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/** The memory, snapshots, transfers and digests that the groups of a node share. */
public final class NodeBudget {

    /** The most snapshots that are being taken at once, and the most that are being received. */
    static final int SNAPSHOTS_MAX = 4;

    /** The most groups that are sending a snapshot at once. Each export takes heap. */
    private static final int SENDERS_MAX =
            (int) Math.max(2, Math.min(8, Runtime.getRuntime().maxMemory() / (96 << 20)));

    /** Shared by the replicas of this process that have no node with a budget. */
    private static final MemoryBudget PROCESS_REQUESTS =
            new MemoryBudget(Runtime.getRuntime().maxMemory() / 4);

    private final MemoryBudget requests;
    private final Permits taking;
    private final Permits receiving;
    private final Permits sending;
    private final AtomicLong snapshotWork = new AtomicLong();
    private final AtomicLong digestWork = new AtomicLong();

    /** When the last reserved turn for a digest ends. Guarded by this. */
    private OptionalLong digestTurnsEndNanos = OptionalLong.empty();

    /** Creates the budgets of a node, with this much memory for requests and messages. */
    public NodeBudget(long requestBytesMax) {
        this(requestBytesMax, SNAPSHOTS_MAX, SENDERS_MAX);
    }

    private NodeBudget(long requestBytesMax, int snapshots, int senders) {
        this.requests = new MemoryBudget(requestBytesMax);
        this.taking = new Permits(snapshots);
        this.receiving = new Permits(snapshots);
        this.sending = new Permits(senders);
    }

    /**
     * The budgets of the node that hosts the replica of {@code context}. A replica that does not run on a node with
     * many groups gets budgets of its own, with no memory limit.
     */
    public static NodeBudget of(EngineContext context) {
        return GroupHost.of(context).map(GroupHost::budget).orElseGet(() -> new NodeBudget(Long.MAX_VALUE, 1, 1));
    }

    /** The memory for the requests of a replica: that of its node, or else that of the process. */
    public static MemoryBudget requestsOf(EngineContext context, Lanes lanes) {
        return context.host().isEmpty() && lanes.hasThreads()
                ? PROCESS_REQUESTS
                : of(context).requests();
    }

    /** The memory for commands that wait for their outcome, and for messages that wait to be processed. */
    public MemoryBudget requests() {
        return requests;
    }

    /**
     * Reserves the next turn of this length for a digest, and returns the wait for it. The turns of a node's groups
     * follow each other.
     */
    public synchronized long reserveDigestTurn(long lengthNanos, long nowNanos) {
        long waitNanos = Math.max(0, digestTurnsEndNanos.orElse(nowNanos) - nowNanos);
        digestTurnsEndNanos = OptionalLong.of(nowNanos + waitNanos + lengthNanos);
        return waitNanos;
    }

    /**
     * Counts an operation that takes turns with those of the node's other groups. Internal.
     *
     * @hidden
     */
    public Progress newProgress(OperationProgress.Kind kind) {
        return kind == OperationProgress.Kind.DIGEST
                ? new Progress(kind, digestWork, snapshotWork)
                : new Progress(kind, snapshotWork, digestWork);
    }

    SnapshotBudget forSnapshots() {
        return new SnapshotBudget(
                taking.new Holder(),
                receiving.new Holder(),
                sending.new Holder(),
                newProgress(OperationProgress.Kind.SNAPSHOT));
    }
}
