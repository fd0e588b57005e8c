package io.quorate.runtime.host.thread;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.SubmitLimits;
import io.quorate.support.Burst;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallbackLaneTest {

    private final Deque<Runnable> pool = new ArrayDeque<>();
    private final Deque<Runnable> timer = new ArrayDeque<>();
    private final List<String> done = new ArrayList<>();
    private long now;
    private long refusedNanos;
    private final CallbackLane lane = new CallbackLane(pool::add, timer::add, () -> now, 2);

    private void call() {
        Burst.atEnd(() -> done.add("sent"));
    }

    @Test
    void callbacksThatWaitTogetherSendTheirCallsTogether() {
        lane.execute(this::call);
        lane.execute(() -> done.add("second"));

        pool.remove().run();

        assertThat(done).containsExactly("second", "sent");
    }

    @Test
    void theCallOfACallbackThatBlocksIsSentMeanwhile() {
        lane.execute(this::call);
        lane.execute(() -> {
            now += 50_000_000;
            timer.remove().run();
            pool.remove().run();
            done.add("returned");
        });

        pool.remove().run();

        assertThat(done).containsExactly("sent", "returned");
    }

    @Test
    void aNewLaneRefusesBeforeItHoldsMoreThanItCanRunInTime() {
        lane.execute(this::takeLongWhileFiveArrive);

        pool.remove().run();

        assertThat(Duration.ofNanos(now - refusedNanos)).isLessThan(SubmitLimits.DEFAULT.timeout());
    }

    private void takeLongWhileFiveArrive() {
        now += 100_000_000;
        if (!timer.isEmpty()) {
            timer.remove().run();
        }
        if (refusedNanos == 0 && (lane.refusal() != null || now > 60_000_000_000L)) {
            refusedNanos = now;
        }
        for (int i = 0; i < 5 && refusedNanos == 0; i++) {
            lane.execute(this::takeLongWhileFiveArrive);
        }
    }
}
