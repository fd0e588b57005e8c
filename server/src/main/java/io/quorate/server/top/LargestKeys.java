package io.quorate.server.top;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.meter.StoredKeys;
import io.quorate.server.thread.Scheduler;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the largest keys of one protocol by reading all of them. It reads only while somebody asks, and after a short
 * start only for a tenth of the time. Thread-safe.
 */
final class LargestKeys {

    /**
     * What a scan has found.
     *
     * @param ageNanos the time since it ended; 0 if the state has not changed since it began; empty if it is not
     *     complete
     */
    record Found(List<StoredKeys.Size> largest, long scanned, OptionalLong ageNanos) {}

    static final int KEYS_MAX = 20;

    private static final long UNPAUSED_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int PAUSE_FACTOR = 9;

    /** A scan goes on this long after the last question, and resumes at the next one. */
    private static final long ATTENTION_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** A scan that nobody has asked about for this long starts over. */
    private static final long RESUMABLE_NANOS = TimeUnit.MINUTES.toNanos(15);

    private final class Scan {
        final long version = stateVersion.getAsLong();
        final CompletableFuture<Void> ended = new CompletableFuture<>();
        List<StoredKeys.Size> largest = List.of();
        Bytes cursor = Bytes.EMPTY;
        long scanned;
        long busyNanos;
        long endNanos;
    }

    private final StoredKeys keys;
    private final LongSupplier stateVersion;
    private final Scheduler scheduler;
    private @Nullable Scan complete;
    private @Nullable Scan open;
    private boolean isReading;
    private long askedNanos;

    LargestKeys(StoredKeys keys, LongSupplier stateVersion, Scheduler scheduler) {
        this.keys = keys;
        this.stateVersion = stateVersion;
        this.scheduler = scheduler;
    }

    /** Starts or resumes a scan if one is due. The stage completes once no scan is open. */
    synchronized CompletionStage<Void> refresh() {
        long now = scheduler.nanoTime();
        if (open == null ? isDue(now) : !isReading && now - askedNanos > RESUMABLE_NANOS) {
            open = new Scan();
        }
        askedNanos = now;
        Scan scan = open;
        if (scan == null) {
            return CompletableFuture.completedFuture(null);
        }
        if (!isReading) {
            isReading = true;
            scheduler.after(0, () -> read(scan, scan.cursor));
        }
        return scan.ended;
    }

    private boolean isDue(long now) {
        return complete == null
                || (complete.version != stateVersion.getAsLong()
                        && now - complete.endNanos >= PAUSE_FACTOR * complete.busyNanos);
    }

    /** The result of the last complete scan, or else that of the open one so far. */
    synchronized Found found() {
        if (complete != null) {
            boolean isCurrent = complete.version == stateVersion.getAsLong();
            return new Found(
                    complete.largest,
                    complete.scanned,
                    OptionalLong.of(isCurrent ? 0 : scheduler.nanoTime() - complete.endNanos));
        }
        return open == null
                ? new Found(List.of(), 0, OptionalLong.empty())
                : new Found(open.largest, open.scanned, OptionalLong.empty());
    }

    private void read(Scan scan, Bytes cursor) {
        long startNanos = scheduler.nanoTime();
        CompletableFuture.completedStage(cursor)
                .thenCompose(keys::page)
                .whenComplete((page, failure) -> scheduler.after(0, () -> {
                    if (onPage(scan, page, scheduler.nanoTime() - startNanos)) {
                        scan.ended.complete(null);
                    }
                }));
    }

    /**
     * Takes a page, and returns whether it was the last.
     *
     * @param page null after a failure; the next question tries again
     */
    private synchronized boolean onPage(Scan scan, StoredKeys.@Nullable Page page, long nanos) {
        isReading = false;
        if (page == null) {
            return false;
        }
        scan.scanned += page.sizes().size();
        scan.busyNanos += nanos;
        scan.largest = Stream.concat(scan.largest.stream(), page.sizes().stream())
                .sorted(Comparator.comparingLong(StoredKeys.Size::bytes).reversed())
                .distinct()
                .limit(KEYS_MAX)
                .toList();
        if (page.next().isEmpty()) {
            scan.endNanos = scheduler.nanoTime();
            complete = scan;
            open = null;
            return true;
        }
        Bytes next = page.next().get();
        scan.cursor = next;
        if (scheduler.nanoTime() - askedNanos < ATTENTION_NANOS) {
            isReading = true;
            long pauseNanos = scan.busyNanos < UNPAUSED_NANOS ? 0 : PAUSE_FACTOR * nanos;
            scheduler.after(TimeUnit.NANOSECONDS.toMillis(pauseNanos), () -> read(scan, next));
        }
        return false;
    }
}
