package io.quorate.server.program;

import io.quorate.kv.KvCommand;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.state.Deadlines;
import io.quorate.server.thread.DaemonThreads;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes a tick whenever a deadline is due. Nobody else does, so a tick has the leader's time.
 */
final class Ticker implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Ticker.class);

    /** Keys that expire within this time share a tick. */
    private static final long PAUSE_MILLIS = 5;

    /** How often a node with a due deadline checks whether it has become the leader. */
    private static final long RETRY_MILLIS = 25;

    /** The estimate of the group's time can leap, when the clocks of other nodes become known. */
    private static final long SLEEP_MILLIS_MAX = 500;

    private final KvDatabase database;
    private final Supplier<Deadlines> deadlines;
    private final LongSupplier clockMillis;
    private final BooleanSupplier mayTick;
    private final Thread thread = DaemonThreads.named("ticker").newThread(this::run);

    /** The deadline that the thread sleeps for. An earlier one wakes it. */
    private volatile long awaited;

    Ticker(
            KvDatabase database,
            Supplier<Deadlines> deadlines,
            LongSupplier clockMillis,
            BooleanSupplier mayTick) {
        this.database = database;
        this.deadlines = deadlines;
        this.clockMillis = clockMillis;
        this.mayTick = mayTick;
    }

    void start() {
        database.addChangeListener(
                () -> {
                    if (deadlines.get().next() < awaited) {
                        LockSupport.unpark(thread);
                    }
                });
        thread.start();
    }

    private void run() {
        while (!thread.isInterrupted()) {
            long next = deadlines.get().next();
            awaited = next;
            long pauseMillis = turn(next);
            if (deadlines.get().next() >= next) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMillis));
            }
        }
    }

    /** Proposes a tick if one is due, and returns the milliseconds until the next turn. */
    private long turn(long next) {
        if (next == Keyspace.NEVER) {
            return Long.MAX_VALUE;
        }
        try {
            long left = next - clockMillis.getAsLong();
            if (left > 0) {
                return Math.min(left, SLEEP_MILLIS_MAX);
            }
            return mayTick.getAsBoolean() ? tick() : RETRY_MILLIS;
        } catch (RuntimeException e) {
            LOG.debug("expired keys are not deleted at present", e);
            return RETRY_MILLIS;
        }
    }

    private long tick() {
        database.execute(new KvCommand.Tick(), Optional.empty()).toCompletableFuture().join();
        Deadlines after = deadlines.get();
        return after.next() <= after.timeMillis() ? 0 : PAUSE_MILLIS;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
