package io.quorate.server.namespace;

import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.support.SyncWatch;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Reports in the node's own status that the log of its namespaces has stalled. That hits all their replicas, but those
 * that sleep cannot tell. Thread-safe.
 */
final class LogStall implements StatusPart {

    /** Looks are further apart than this only if the process was paused. */
    private static final long LOOK_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final NodeId self;
    private final LongSupplier nanoTime;
    private final SyncWatch syncs = new SyncWatch();
    private long lookedNanos;

    LogStall(NodeId self, LongSupplier nanoTime) {
        this.self = self;
        this.nanoTime = nanoTime;
        this.lookedNanos = nanoTime.getAsLong();
    }

    /** Call it at least once a second, with the number of syncs so far. */
    synchronized void look(long synced, boolean isWaiting) {
        long now = nanoTime.getAsLong();
        syncs.look(Math.min(now - lookedNanos, LOOK_NANOS_MAX), synced, isWaiting);
        lookedNanos = now;
    }

    @Override
    public synchronized void addTo(StatusReply.Builder status) {
        if (syncs.isStalled()) {
            StatusPart.concern(
                    status,
                    ConcernKind.DISK_STALLED,
                    "on node %s, no sync of the log of its namespaces has ended for %d s"
                            .formatted(self, SyncWatch.TIMEOUT.toSeconds()),
                    "check that node's disk, or replace the node",
                    "");
        }
    }
}
