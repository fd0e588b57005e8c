package io.quorate.server.status;

import io.quorate.admin.status.ProcessMemory;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/** The size of a node: its keys, and its use of memory and disk. */
public final class Footprint implements StatusPart {

    /** The usual time between two counts of the keys. Each count makes the store read all its files. */
    private static final long COUNTED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * The time between two counts of keys while a small store changes. It is short, because users notice when a small
     * count is out of date, and counting few keys is cheap.
     */
    private static final long SMALL_COUNTED_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    private static final long SMALL_KEYS = 1_000;

    private final KvDatabase database;
    private final Executor readers;
    private final LongSupplier nanoTime;
    private final long started;
    private final AtomicBoolean counting = new AtomicBoolean();
    private volatile long countedNanos;
    private volatile long countedApplied;
    private volatile OptionalLong keys = OptionalLong.empty();

    public Footprint(KvDatabase database, Readers readers, Scheduler scheduler) {
        this(database, readers.forQueries(), scheduler::nanoTime);
    }

    Footprint(KvDatabase database, Executor readers, LongSupplier nanoTime) {
        this.database = database;
        this.readers = readers;
        this.nanoTime = nanoTime;
        this.started = nanoTime.getAsLong();
        this.countedNanos = started - COUNTED_NANOS;
        count(0);
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        status.setUptimeMillis(TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - started));
        ProcessMemory.residentBytes().ifPresent(status::setMemoryBytes);
        keys.ifPresent(status::setKeys);
        count(status.getApplied());
    }

    /**
     * Starts to count the keys in the background, if a count is due. The store may be slow, and a status must not wait
     * for it.
     */
    public void count(long applied) {
        boolean isUrgent = applied != countedApplied && keys.orElse(0) < SMALL_KEYS;
        long pause = isUrgent ? SMALL_COUNTED_NANOS : COUNTED_NANOS;
        long now = nanoTime.getAsLong();
        if (now - countedNanos >= pause && counting.compareAndSet(false, true)) {
            countedNanos = now;
            countedApplied = applied;
            try {
                readers.execute(this::countKeys);
            } catch (RejectedExecutionException stopping) {
                counting.set(false);
            }
        }
    }

    private void countKeys() {
        try {
            keys = OptionalLong.of(database.statistics().size().keys());
        } catch (RuntimeException failed) {
            keys = OptionalLong.empty();
        } finally {
            counting.set(false);
        }
    }
}
