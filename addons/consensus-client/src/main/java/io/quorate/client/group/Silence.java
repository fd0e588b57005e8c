package io.quorate.client.group;

import io.quorate.group.v1.ProbeRequest;
import java.util.Map;
import java.util.OptionalInt;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Tells a replica that is silent from one that is busy. Calls wait at a busy one, since repeating them elsewhere would
 * only add to the load, or begin a long transfer anew. A replica is busy while it answers probes, or a large message is
 * on its way.
 */
final class Silence {

    /** The last probe of a replica, and when that replica last answered one. */
    private static final class Probe {
        final long sentNanos;
        final CompletableFuture<?> reply;
        long answeredNanos;

        Probe(long sentNanos, CompletableFuture<?> reply, long answeredNanos) {
            this.sentNanos = sentNanos;
            this.reply = reply;
            this.answeredNanos = answeredNanos;
        }
    }

    private final ClientHost host;
    private final PortCalls calls;
    private final ProbeRequest request;
    private final long nanosMax;

    /** Nodes are closed and dropped when their members leave. */
    private final Map<PortNode, Probe> probes = new WeakHashMap<>();

    Silence(ClientHost host, PortCalls calls, OptionalInt group, long nanosMax) {
        this.host = host;
        this.calls = calls;
        this.nanosMax = nanosMax;
        ProbeRequest.Builder builder = ProbeRequest.newBuilder();
        group.ifPresent(builder::setGroup);
        this.request = builder.build();
    }

    /** How often {@link #hasLasted} must be called at least. */
    long periodNanos() {
        return nanosMax / 4;
    }

    /** Whether a replica, which has answered nothing since that time, should be left. */
    boolean hasLasted(PortNode node, long sinceNanos) {
        long now = host.nanoTime();
        if (now - sinceNanos < periodNanos()) {
            return false;
        }
        Probe last = probes.get(node);
        if (last == null || now - last.sentNanos >= (last.reply.isDone() ? periodNanos() : nanosMax)) {
            last = probe(node, last, now);
        }
        return now - sinceNanos >= nanosMax
                && now - last.answeredNanos >= nanosMax
                && !node.connection.hasCarriedBytesWithin(nanosMax);
    }

    /** The reply to the last probe of a replica, which is sent now if there was none. */
    CompletableFuture<?> lastProbeOf(PortNode node) {
        Probe last = probes.get(node);
        return (last == null ? probe(node, null, host.nanoTime()) : last).reply;
    }

    private Probe probe(PortNode node, @Nullable Probe last, long now) {
        if (last != null) {
            last.reply.completeExceptionally(NoAnswer.silent(node.endpoint));
        }
        Probe next = new Probe(
                now, calls.send(node, PortMethod.PROBE, request), last == null ? now - nanosMax : last.answeredNanos);
        next.reply.thenRun(() -> next.answeredNanos = host.nanoTime());
        probes.put(node, next);
        return next;
    }
}
