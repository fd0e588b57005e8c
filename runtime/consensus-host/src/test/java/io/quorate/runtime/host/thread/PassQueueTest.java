package io.quorate.runtime.host.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.support.Burst;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** The test's thread plays all threads: while a task "blocks", it runs the others from within. */
class PassQueueTest {

    private final ArrayDeque<Runnable> pool = new ArrayDeque<>();
    private final ArrayDeque<Runnable> watchdog = new ArrayDeque<>();
    private final List<String> done = new ArrayList<>();
    private long now;
    private final PassQueue queue = new PassQueue(pool::add, watchdog::add, () -> now);
    private final Executor one = queue.newLane();
    private final Executor other = queue.newLane();
    private final Runnable wakeUp = this::wake;

    private void wake() {
        done.add("wake");
    }

    private Runnable waking(String name) {
        return () -> {
            Burst.wake(wakeUp);
            done.add(name);
        };
    }

    private void runPool() {
        while (!pool.isEmpty()) {
            pool.remove().run();
        }
    }

    /** Lets the two periods pass within which the watchdog must act. */
    private void watchTwice() {
        for (int period = 0; period < 2 && !watchdog.isEmpty(); period++) {
            watchdog.remove().run();
        }
    }

    @Test
    void waitingTasksShareAThreadAndTheirWakeUps() {
        Burst.run(() -> {
            one.execute(waking("a"));
            other.execute(waking("b"));
            assertThat(pool).isEmpty();
        });
        one.execute(waking("c"));
        assertThat(pool).hasSize(1);
        runPool();
        assertThat(done).containsExactly("a", "b", "c", "wake");
        watchTwice();
        assertThat(watchdog).isEmpty();
        assertThat(pool).isEmpty();
    }

    @Test
    void aSingleTaskDefersNothingAndNeedsNoWatchdog() {
        one.execute(waking("a"));
        runPool();
        assertThat(done).containsExactly("wake", "a");
        assertThat(watchdog).isEmpty();
    }

    @Test
    void theWatchdogFreesWhatABlockedTaskHoldsUp() {
        one.execute(waking("before"));
        other.execute(() -> {
            watchTwice();
            runPool();
            done.add("unblocked");
        });
        one.execute(() -> done.add("behind"));
        runPool();
        assertThat(done).containsExactly("before", "wake", "behind", "unblocked");
    }

    @Test
    void theWatchdogEndsTheBurstOfALastTask() {
        one.execute(waking("before"));
        other.execute(() -> {
            watchTwice();
            runPool();
            done.add("unblocked");
        });
        runPool();
        assertThat(done).containsExactly("before", "wake", "unblocked");
    }

    @Test
    void aTaskThatArrivesBehindABlockedOneGetsAThread() {
        one.execute(() -> {
            other.execute(() -> done.add("behind"));
            watchTwice();
            runPool();
            done.add("unblocked");
        });
        runPool();
        assertThat(done).containsExactly("behind", "unblocked");
    }

    @Test
    void theWatchdogLeavesAThreadAloneThatGetsOn() {
        for (int i = 0; i < 5; i++) {
            one.execute(() -> {
                watchdog.remove().run();
                done.add("threads asked: " + pool.size());
            });
        }
        runPool();
        assertThat(done).hasSize(5).containsOnly("threads asked: 0");
    }

    @Test
    void aPassThatTakesLongWakesInBetween() {
        for (int i = 0; i < 6; i++) {
            one.execute(() -> {
                now += PassQueue.SLOW_NANOS;
                waking("a").run();
            });
        }
        runPool();
        assertThat(done).containsExactly("a", "a", "a", "a", "wake", "a", "a", "wake");
    }

    @Test
    void aSlowLaneGetsThreadsOfItsOwnForAWhile() {
        long took = PassQueue.SLOW_NANOS + 1;
        one.execute(() -> now += took);
        runPool();
        assertThat(threadsForTwoTasksOf(other)).isOne();
        now += PassQueue.SLOW_FACTOR * took - 1;
        assertThat(threadsForTwoTasksOf(one)).isEqualTo(2);
        now++;
        assertThat(threadsForTwoTasksOf(one)).as("until a task has been quick").isEqualTo(2);
        assertThat(threadsForTwoTasksOf(one)).isOne();
    }

    private int threadsForTwoTasksOf(Executor lane) {
        lane.execute(() -> {});
        lane.execute(() -> {});
        int threads = pool.size();
        runPool();
        return threads;
    }

    @Test
    void aTaskThatThrowsLosesNoOtherTaskOrWakeUp() {
        one.execute(waking("before"));
        other.execute(() -> {
            throw new IllegalStateException("on purpose");
        });
        one.execute(() -> done.add("behind"));
        assertThatThrownBy(this::runPool).hasMessage("on purpose");
        runPool();
        assertThat(done).containsExactly("before", "wake", "behind");
    }

    @Test
    void aCallerThatBlocksInABurstHoldsUpNoTask() {
        Burst.run(() -> {
            one.execute(() -> done.add("a"));
            watchTwice();
            runPool();
            done.add("unblocked");
        });
        assertThat(done).containsExactly("a", "unblocked");
        assertThat(pool).isEmpty();
    }

    @Test
    void anInterruptDoesNotReachTheNextTask() {
        one.execute(() -> Thread.currentThread().interrupt());
        other.execute(() -> done.add("interrupted: " + Thread.interrupted()));
        runPool();
        assertThat(done).containsExactly("interrupted: false");
    }
}
