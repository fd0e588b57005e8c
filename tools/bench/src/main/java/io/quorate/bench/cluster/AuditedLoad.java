package io.quorate.bench.cluster;

import io.quorate.bench.load.Load;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Outcomes;
import io.quorate.bench.load.Target;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * A closed loop of numbered writes that runs while a benchmark disturbs the cluster. It records each outcome for the
 * {@link Audit}, and the time of each acknowledgement for finding pauses.
 */
public final class AuditedLoad implements AutoCloseable {

    /**
     * A delay before each write. Tests set it, since they only audit, and a load without it takes the processors from a
     * node that starts again.
     */
    private static final long PACE_MILLIS = Long.getLong("quorate.bench.pace", 0);

    private final Cluster<?> cluster;
    private final WriteLog log;
    private final LongFunction<CompletableFuture<Outcome>> write;
    private final Timeline timeline = new Timeline();
    private final Load load;

    /** Starts the load; {@code write} sends the write of a given number. */
    public AuditedLoad(
            Cluster<?> cluster, WriteLog log, LongFunction<CompletableFuture<Outcome>> write, int outstanding) {
        this.cluster = cluster;
        this.log = log;
        this.write = write;
        this.load = Load.closed(Target.of(PACE_MILLIS == 0 ? this::writeNext : this::writeLater), outstanding);
    }

    private CompletableFuture<Outcome> writeLater() {
        Executor later = CompletableFuture.delayedExecutor(PACE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run);
        return CompletableFuture.supplyAsync(this::writeNext, later).thenCompose(sent -> sent);
    }

    private CompletableFuture<Outcome> writeNext() {
        int number = log.begin();
        long begin = System.nanoTime();
        return write.apply(number).thenApply(outcome -> {
            log.complete(number, outcome);
            if (outcome.isDone()) {
                timeline.acknowledged(begin, System.nanoTime());
            }
            return outcome;
        });
    }

    public Timeline timeline() {
        return timeline;
    }

    public Outcomes outcomes() {
        return load.outcomes();
    }

    /**
     * Waits until a write that began at {@code nanos} or later is acknowledged, and returns the time of that
     * acknowledgement.
     */
    public long awaitWriteBegunFrom(long nanos) throws InterruptedException {
        cluster.await("a write to be acknowledged", () -> {
            load.check();
            return timeline.firstBegunFrom(nanos).isPresent();
        });
        return timeline.firstBegunFrom(nanos).orElseThrow();
    }

    /** Begins no more writes, and waits for those in flight. */
    public void stop() throws InterruptedException {
        load.stop();
    }

    @Override
    public void close() {
        load.close();
    }
}
