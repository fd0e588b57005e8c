package io.quorate.server.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.state.OverdueException;
import io.quorate.kv.state.ProgramState;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.thread.Scheduler;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads that avoid returning a key after its deadline. A read that finds an overdue key waits until the leader's time
 * tick (the command that expires keys) has deleted it, and then runs again. Stale reads do not wait. If a wait times
 * out, all reads stop waiting and return overdue keys until a time tick arrives.
 */
final class ExpiryReads {

    private static final long TIMEOUT_MILLIS = 1_000;

    /**
     * A clock reading so early that no key is past its expiry deadline. Passing it to a query turns off the check for
     * such keys.
     */
    private static final long NO_CLOCK = 0;

    private record Waiter(OverdueException overdue, CompletableFuture<Boolean> settled) {}

    private final VersionedStore store;
    private final ProgramState state;
    private final KvLimits limits;
    private final LongSupplier clockMillis;
    private final Scheduler scheduler;
    private final AtomicLong lastWaiter = new AtomicLong();

    /** By their numbers, so that reads go on in the order in which they began to wait. */
    private final Map<Long, Waiter> waiters = new ConcurrentSkipListMap<>();

    /**
     * The exception of the last read whose wait for a time tick timed out; it holds the deadlines of the overdue keys.
     * Null if the last wait succeeded.
     */
    private volatile @Nullable OverdueException stalled;

    ExpiryReads(VersionedStore store, KvLimits limits, LongSupplier clockMillis, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.store = store;
        this.state = store.programs();
        this.limits = limits;
        this.clockMillis = clockMillis;
        store.addListener(this::checkWaiters);
    }

    /** Runs a query of the store, once the store is as fresh as a mode requires. */
    interface Reader<T> {
        CompletionStage<T> read(ReadMode mode, Supplier<T> query);
    }

    CompletionStage<Optional<Bytes>> get(
            String columnFamily, Bytes key, ReadMode mode, Reader<Optional<Bytes>> reader) {
        return read(mode, reader, this::clockForPlainKeys, now -> {
            state.requireNotOverdue(columnFamily, key, now);
            return store.get(columnFamily, key);
        });
    }

    CompletionStage<RangeResult> range(RangeQuery query, ReadMode mode, Reader<RangeResult> reader) {
        return read(mode, reader, this::clockForPlainKeys, now -> {
            state.requireNoneOverdue(query.columnFamily(), now);
            return store.range(query);
        });
    }

    CompletionStage<Long> readVersion(ReadMode mode, Reader<Long> reader) {
        return read(mode, reader, this::clockForPlainKeys, now -> {
            requireResumed();
            state.requireNoneOverdue(now);
            return store.version();
        });
    }

    CompletionStage<Bytes> query(ProgramCall call, ReadMode mode, Reader<Bytes> reader) {
        return read(mode, reader, clockMillis, now -> {
            requireResumed();
            return state.query(call, limits, now);
        });
    }

    /** A suspended state would reveal versions and revisions below those that clients have seen. */
    private void requireResumed() {
        if (store.isSuspended()) {
            throw Outcomes.notResumed();
        }
    }

    /**
     * Runs a query at the time of the last applied command, without checking for keys whose deadlines have passed since
     * then.
     */
    Bytes queryApplied(ProgramCall call) {
        return state.query(call, limits, NO_CLOCK);
    }

    private long clockForPlainKeys() {
        return state.deadlines().nextPlain() == Keyspace.NEVER ? NO_CLOCK : clockMillis.getAsLong();
    }

    private <T> CompletionStage<T> read(ReadMode mode, Reader<T> reader, LongSupplier clock, LongFunction<T> query) {
        return reader.read(mode, () -> query.apply(clock.getAsLong())).exceptionallyCompose(failure -> {
            if (!(FutureFailure.of(failure) instanceof OverdueException overdue)) {
                return CompletableFuture.failedStage(failure);
            }
            return awaitTimeTick(mode, overdue).thenCompose(settled -> reader.read(mode, () -> query.apply(NO_CLOCK)));
        });
    }

    /**
     * Completes with true once the overdue keys are deleted. Completes with false if the read mode allows stale data,
     * if the wait times out, or if an earlier wait timed out and its keys are still not deleted.
     */
    private CompletionStage<Boolean> awaitTimeTick(ReadMode mode, OverdueException overdue) {
        OverdueException last = stalled;
        if (mode instanceof ReadMode.Stale || (last != null && !last.isSettledBy(state.deadlines()))) {
            return CompletableFuture.completedFuture(false);
        }
        Waiter waiter = new Waiter(overdue, new CompletableFuture<>());
        long number = lastWaiter.incrementAndGet();
        waiters.put(number, waiter);
        scheduler.after(TIMEOUT_MILLIS, () -> timeOut(number));
        check(waiter);
        return waiter.settled().whenComplete((settled, never) -> {
            waiters.remove(number);
            stalled = settled ? null : overdue;
        });
    }

    private void timeOut(long number) {
        Waiter waiter = waiters.get(number);
        if (waiter != null) {
            waiter.settled().complete(false);
        }
    }

    private void checkWaiters() {
        if (!waiters.isEmpty()) {
            waiters.values().forEach(this::check);
        }
    }

    private void check(Waiter waiter) {
        if (waiter.overdue().isSettledBy(state.deadlines())) {
            waiter.settled().complete(true);
        }
    }
}
