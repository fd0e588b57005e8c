package io.quorate.server.meter;

import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.protocol.meter.StoredKeys;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The number of keys of each front end that has keys of its own. It counts in the background, at most once a second,
 * and only after a change. Thread-safe.
 */
public final class KeyCounts implements StatusPart {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    private record Count(long keys, long position) {}

    private final Meters meters;
    private final Scheduler scheduler;
    private final Map<String, Count> counts = new ConcurrentHashMap<>();
    private final AtomicLong dueNanos;

    public KeyCounts(Meters meters, Scheduler scheduler) {
        this.meters = meters;
        this.scheduler = scheduler;
        this.dueNanos = new AtomicLong(scheduler.nanoTime());
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        counts.forEach((protocol, count) -> status.putProtocolKeys(protocol, count.keys()));
        refreshIfDue(status.getApplied());
    }

    /** Starts to count, unless that was just done. */
    public void refreshIfDue(long applied) {
        long due = dueNanos.get();
        long now = scheduler.nanoTime();
        if (now - due >= 0 && dueNanos.compareAndSet(due, now + PAUSE_NANOS)) {
            meters.all().stream().filter(meter -> meter != meters.ofNative()).forEach(meter -> refresh(meter, applied));
        }
    }

    /** Counts the keys of a protocol, unless they were counted at this position. It never fails. */
    public CompletionStage<Void> refresh(RequestMeter meter, long applied) {
        Count known = counts.get(meter.protocol());
        Optional<StoredKeys> stored = meter.storedKeys();
        if (stored.isEmpty() || (known != null && known.position() == applied)) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.completedStage(stored.get())
                .thenCompose(StoredKeys::count)
                .thenAccept(keys -> counts.put(meter.protocol(), new Count(keys, applied)))
                .exceptionally(failure -> null);
    }
}
