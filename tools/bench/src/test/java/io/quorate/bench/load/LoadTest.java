package io.quorate.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class LoadTest {

    private final BlockingQueue<Load.Call> held = new LinkedBlockingQueue<>();
    private final Target target = call -> {
        held.add(call);
        return null;
    };

    private void awaitHeld(int count) throws InterruptedException {
        Poll.until(Duration.ofSeconds(30), () -> held.size() >= count, held::toString);
    }

    /** Stops the load, and completes what is in flight. Returns how many operations that were. */
    private int stop(Load load, Outcome outcome) throws Exception {
        load.close();
        FutureTask<Boolean> stop = new FutureTask<>(() -> {
            load.stop();
            return true;
        });
        Threads.start("stop", stop);
        int completed = 0;
        while (!stop.isDone()) {
            Load.Call call = held.poll(1, TimeUnit.MILLISECONDS);
            if (call != null) {
                call.complete(outcome);
                completed++;
            }
        }
        stop.get();
        return completed;
    }

    @Test
    void closedLoopKeepsItsNumberInFlightUntilItIsStopped() throws Exception {
        Load load = Load.closed(target, 3);
        awaitHeld(3);
        held.take().complete(Outcome.DONE);
        held.take().complete(Outcome.DONE);
        assertThat(held).hasSize(3);
        assertThat(load.outcomes().done()).isEqualTo(2);
        assertThat(stop(load, Outcome.DONE)).isEqualTo(3);
        assertThat(load.outcomes().failures()).isZero();
    }

    @Test
    void aStopDoesNotInterruptTheTarget() throws Exception {
        Semaphore release = new Semaphore(0);
        AtomicBoolean wasInterrupted = new AtomicBoolean();
        Load load = Load.closed(
                call -> {
                    held.add(call);
                    release.acquireUninterruptibly();
                    wasInterrupted.set(Thread.currentThread().isInterrupted());
                    return null;
                },
                1);
        awaitHeld(1);

        load.close();
        release.release();

        assertThat(stop(load, Outcome.DONE)).isOne();
        assertThat(wasInterrupted).isFalse();
    }

    @Test
    void closedLoopReplacesFailedOperations() throws Exception {
        Load load = Load.closed(target, 2);
        held.take().complete(Outcome.refused("Refused"));
        awaitHeld(2);
        stop(load, Outcome.DONE);
        assertThat(load.outcomes().failures()).isEqualTo(1);
        assertThat(load.outcomes().failureReasons()).isEqualTo("Refused");
    }

    @Test
    void closedLoopStopsWhenItsLastOperationsFail() throws Exception {
        Load load = Load.closed(target, 2);
        awaitHeld(2);
        stop(load, Outcome.unknown("closed"));
        assertThat(load.outcomes()).returns(0L, Outcomes::done).returns(2L, Outcomes::unknown);
    }

    @Test
    void loadsStopWhenTheTargetNeverBecomesReady() throws Exception {
        Target none = new Target() {
            @Override
            public Outcome begin(Load.Call call) {
                return Outcome.DONE;
            }

            @Override
            public void awaitReady() {
                throw new IllegalStateException("no node leads");
            }
        };
        for (Load load : List.of(Load.closed(none, 2), Load.open(none, 100))) {
            Poll.until(Duration.ofSeconds(30), () -> load.outcomes().failures() > 0, () -> "");
            load.stop();
            assertThat(load.outcomes().failureReasons()).isEqualTo("no node leads");
        }
    }

    @Test
    void exceptionOfTheTargetAbortsTheLoad() throws Exception {
        CompletableFuture<Outcome> future = new CompletableFuture<>();
        Load load = Load.closed(Target.of(() -> future), 1);
        Poll.until(Duration.ofSeconds(30), () -> future.getNumberOfDependents() > 0, () -> "");
        future.completeExceptionally(new IllegalArgumentException("a bug"));
        assertThatThrownBy(load::stop).hasMessage("the load failed: a bug");
    }

    @Test
    void openLoopContinuesWithoutOutcomesAndCountsFromWhenOperationsWereDue() throws Exception {
        Load load = Load.open(target, 1_000);
        load.outcomes().startRecording();
        // The hundredth is due 99 ms after the first, and begins no sooner.
        awaitHeld(100);
        stop(load, Outcome.DONE);
        assertThat(load.outcomes().done()).isGreaterThanOrEqualTo(100);
        assertThat(load.outcomes().latencies().getMaxValue()).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(98));
    }

    @Test
    void stopReportsOperationsThatNeverComplete() throws Exception {
        Load load = Load.closed(
                new Target() {
                    @Override
                    public Outcome begin(Load.Call call) {
                        return target.begin(call);
                    }

                    @Override
                    public Duration timeout() {
                        return Duration.ofMillis(1);
                    }

                    @Override
                    public String describe() {
                        return "all is lost";
                    }
                },
                3);
        awaitHeld(3);
        assertThatThrownBy(load::stop)
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("3 of 3 operations never completed; all is lost");
    }
}
