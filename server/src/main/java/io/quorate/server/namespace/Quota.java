package io.quorate.server.namespace;

import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.catalog.CatalogEntry;
import io.quorate.server.disk.DiskFullGuard;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.QuotaUse;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.RecurringTask;
import io.quorate.server.thread.Scheduler;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Measures the data of a further namespace, and has its {@link DiskFullGuard} refuse the writes that add data while it
 * is above its quota. Every replica does so, since any may lead next. It runs only after a change.
 */
final class Quota implements NodeService, StatusPart {
    private static final long PERIOD_MILLIS = 2_000;

    /** The period while the data may have crossed the quota. */
    private static final long NEAR_PERIOD_MILLIS = 10;

    private static final long FULL_PERIOD_MILLIS = 100;

    /** What the data may grow above the quota before it counts as overrun. */
    static final long OVERRUN_BYTES = 16 << 20;

    /**
     * One measurement.
     *
     * @param quota the quota at that time; 0 for none
     * @param written the store's {@link VersionedStore#writtenBytes} before it
     * @param uncounted the part of the size that {@link VersionedStore#countedBytes} lacks
     * @param lowest the smallest exact size since the data exceed this quota; {@link Long#MAX_VALUE} if there is none
     */
    private record Usage(long bytes, long quota, long written, long uncounted, long lowest) {
        Usage(long bytes, long quota, long written) {
            this(bytes, quota, written, 0, Long.MAX_VALUE);
        }

        QuotaUse use() {
            return new QuotaUse(bytes, quota);
        }

        boolean isFull() {
            return use().isFull();
        }
    }

    private final String name;
    private final LongSupplier quotaBytes;
    private final UnaryOperator<Runnable> listenToCatalog;
    private final VersionedStore store;
    private final Consumer<Optional<String>> setFullQuota;
    private final RecurringTask task;
    private volatile Usage usage = new Usage(0, 0, 0);
    private Runnable stopListening = () -> {};

    Quota(CatalogEntry entry, VersionedStore store, DiskFullGuard guard, Scheduler scheduler) {
        this(
                entry.name(),
                () -> entry.get().getQuotaBytes(),
                entry.catalog()::onChange,
                store,
                guard::setFullQuota,
                scheduler);
    }

    /** @param listenToCatalog adds a listener, and returns the action that removes it */
    Quota(
            String name,
            LongSupplier quotaBytes,
            UnaryOperator<Runnable> listenToCatalog,
            VersionedStore store,
            Consumer<Optional<String>> setFullQuota,
            Scheduler scheduler) {
        this.name = name;
        this.quotaBytes = quotaBytes;
        this.listenToCatalog = listenToCatalog;
        this.store = store;
        this.setFullQuota = setFullQuota;
        this.task = new RecurringTask(
                scheduler,
                PERIOD_MILLIS,
                () -> CompletableFuture.supplyAsync(this::measure, scheduler::blockingInTurn));
    }

    @Override
    public void start() {
        store.addListener(this::onApplied);
        stopListening = listenToCatalog.apply(this::onCatalog);
        task.runWithin(0);
    }

    @Override
    public void stop() {
        stopListening.run();
    }

    /** The size of the data; only an estimate without a quota. */
    long bytes() {
        return usage.bytes();
    }

    boolean isSet() {
        return usage.quota() > 0;
    }

    /** The quota less the size, which includes what programs have written since the measurement. */
    long roomBytes() {
        Usage last = usage;
        return last.quota() - store.countedBytes() - last.uncounted();
    }

    /** Whether the data have grown by more than {@link #OVERRUN_BYTES} while they were too large. */
    boolean isOverrun() {
        Usage last = usage;
        return last.bytes() - last.lowest() > OVERRUN_BYTES;
    }

    /** The beginning of the error for a refused write. */
    String subject() {
        return "namespace '" + name + "' has no room in its quota of "
                + usage.use().quotaText();
    }

    private void onCatalog() {
        if (quotaBytes.getAsLong() != usage.quota()) {
            task.runWithin(0);
        }
    }

    private void onApplied() {
        task.runWithin(delayMillis());
    }

    private long delayMillis() {
        Usage last = usage;
        if (last.isFull()) {
            return FULL_PERIOD_MILLIS;
        }
        long most = last.bytes() + store.writtenBytes() - last.written();
        return last.quota() > 0 && most > last.quota() ? NEAR_PERIOD_MILLIS : PERIOD_MILLIS;
    }

    private long measure() {
        long quota = quotaBytes.getAsLong();
        long written = store.writtenBytes();
        if (quota == 0) {
            if (usage.quota() > 0) {
                store.stopCountingData();
            }
            record(new Usage(store.estimateDataBytes(), 0, written));
        } else if (countMore()) {
            long counted = store.countedBytes();
            long bytes = store.dataBytes();
            long earlier = quota == usage.quota() ? usage.lowest() : Long.MAX_VALUE;
            long lowest = bytes > quota ? Math.min(earlier, bytes) : Long.MAX_VALUE;
            record(new Usage(bytes, quota, written, bytes - counted, lowest));
        } else {
            // An unfinished count is too low, so it may only raise the size.
            record(new Usage(Math.max(usage.quota() > 0 ? usage.bytes() : 0, store.countedBytes()), quota, written));
            return 0;
        }
        if (quotaBytes.getAsLong() != quota) {
            // It may be back at its former value, for which onCatalog has seen no change.
            return 0;
        }
        return store.writtenBytes() == written ? RecurringTask.IDLE : delayMillis();
    }

    private boolean countMore() {
        try {
            return store.countData();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void record(Usage now) {
        Usage before = usage;
        usage = now;
        if (now.isFull() != before.isFull() || now.quota() != before.quota()) {
            setFullQuota.accept(now.isFull() ? Optional.of(subject()) : Optional.empty());
        }
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        Usage now = usage;
        status.setNamespaceBytes(now.bytes()).setQuotaBytes(now.quota());
        if (now.use().isNearlyFull()) {
            StatusPart.concern(
                    status,
                    ConcernKind.QUOTA,
                    now.use().problem(name),
                    "delete some of its keys, or raise its quota",
                    "");
        }
    }
}
