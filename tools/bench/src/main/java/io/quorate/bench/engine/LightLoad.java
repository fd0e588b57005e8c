package io.quorate.bench.engine;

import io.quorate.api.Bytes;
import io.quorate.bench.cluster.Timeline;
import io.quorate.bench.load.Load;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Target;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Submits commands at one replica, one every 10 ms, while something else happens. */
final class LightLoad implements Target {

    private static final Duration WAIT_MAX = Duration.ofSeconds(20);

    private static final int PER_SECOND = 100;
    private static final long POLL_MILLIS = 10;

    /** Keeps the backlog of a pause small, which a thin link or slow commands would need long for. */
    private static final int BYTES_IN_FLIGHT_MAX = 64 << 10;

    private final EngineNode replica;
    private final Supplier<Bytes> commands;
    private final Timeline timeline = new Timeline();
    private final AtomicInteger bytesInFlight = new AtomicInteger();

    LightLoad(EngineNode replica, Supplier<Bytes> commands) {
        this.replica = replica;
        this.commands = commands;
    }

    /**
     * Starts the load, and returns it once a command has succeeded.
     *
     * @throws IllegalStateException if none does
     */
    Load start() throws InterruptedException {
        long begin = System.nanoTime();
        Load load = Load.open(this, PER_SECOND);
        boolean hasSucceeded = false;
        try {
            hasSucceeded = awaitWriteBegunFrom(begin, load).isPresent();
        } finally {
            if (!hasSucceeded) {
                load.close();
            }
        }
        if (!hasSucceeded) {
            throw new IllegalStateException("no command succeeds at node "
                    + replica.id()
                    + ": "
                    + load.outcomes().failureReasons());
        }
        return load;
    }

    /**
     * Returns the longest time without a result, from the failure until a command has succeeded that began after it;
     * infinite if none does within {@link #WAIT_MAX}.
     */
    double pauseMillis(Runnable failure) throws InterruptedException {
        try (Load load = start()) {
            long failing = System.nanoTime();
            failure.run();
            OptionalLong served = awaitWriteBegunFrom(System.nanoTime(), load);
            return served.isEmpty()
                    ? Double.POSITIVE_INFINITY
                    : timeline.longestGap(failing, served.getAsLong()).nanos() / 1e6;
        }
    }

    private OptionalLong awaitWriteBegunFrom(long nanos, Load load) throws InterruptedException {
        while (timeline.firstBegunFrom(nanos).isEmpty() && System.nanoTime() - nanos < WAIT_MAX.toNanos()) {
            load.check();
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        return timeline.firstBegunFrom(nanos);
    }

    @Override
    public @Nullable Outcome begin(Load.Call call) {
        if (bytesInFlight.get() >= BYTES_IN_FLIGHT_MAX) {
            return Outcome.DONE;
        }
        Bytes command = commands.get();
        bytesInFlight.addAndGet(command.size());
        long begun = System.nanoTime();
        return call.follow(replica.submit(command).thenApply(outcome -> {
            bytesInFlight.addAndGet(-command.size());
            if (outcome.isDone()) {
                timeline.acknowledged(begun, System.nanoTime());
            }
            return outcome;
        }));
    }

    @Override
    public void flush() {
        replica.flush();
    }
}
