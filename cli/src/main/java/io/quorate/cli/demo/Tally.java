package io.quorate.cli.demo;

import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.OutcomeUnknownException;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Counts the operations of a load by outcome, and records their latency. Thread-safe. */
public final class Tally {

    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger acked = new AtomicInteger();
    private final AtomicInteger unknown = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private final Histogram micros = new ConcurrentHistogram(3);
    private volatile long nanos;
    private volatile String lastFailure = "";

    /** Counts an operation that has been sent. */
    public void started() {
        started.incrementAndGet();
    }

    /** Counts an acknowledged operation, which was sent at this {@link System#nanoTime}. */
    public void acked(long beganNanos) {
        time(beganNanos);
        acked.incrementAndGet();
    }

    /** Counts a failed operation, either as refused or as having an unknown outcome. */
    public void failed(long beganNanos, Throwable failure) {
        time(beganNanos);
        Throwable cause = FutureFailure.of(failure);
        (cause instanceof OutcomeUnknownException ? unknown : refused).incrementAndGet();
        lastFailure = String.valueOf(cause.getMessage());
    }

    private void time(long beganNanos) {
        micros.recordValue(Math.max(1, (System.nanoTime() - beganNanos) / 1000));
    }

    /** Records the duration of the entire load, once all operations have completed. */
    public void finished(long beganNanos) {
        nanos = System.nanoTime() - beganNanos;
    }

    int startedCount() {
        return started.get();
    }

    int ackedCount() {
        return acked.get();
    }

    int unknownCount() {
        return unknown.get();
    }

    int refusedCount() {
        return refused.get();
    }

    /** The message of the last failed operation; empty if none has failed. */
    String lastFailure() {
        return lastFailure;
    }

    double opsPerSecond() {
        return nanos == 0 ? 0 : ackedCount() * 1e9 / nanos;
    }

    long percentileMicros(double percentile) {
        return micros.getTotalCount() == 0 ? 0 : micros.getValueAtPercentile(percentile);
    }
}
