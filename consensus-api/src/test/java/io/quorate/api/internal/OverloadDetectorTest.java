package io.quorate.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue before a server that by default takes ten calls in each step of 10 ms. */
class OverloadDetectorTest {

    private long now;
    private final OverloadDetector detector = new OverloadDetector(Duration.ofSeconds(10), () -> now);
    private final Deque<Long> queue = new ArrayDeque<>();
    private int stepMillis = 10;
    private int capacity = 10;
    private int served;
    private int refused;
    private int refusedLate;

    private void arrive(int calls) {
        for (int i = 0; i < calls; i++) {
            if (detector.admits(queue.size())) {
                queue.add(now);
            } else {
                refused++;
            }
        }
    }

    private void run(int seconds, int callsPerStep) {
        for (int step = 0; step < 1_000 * seconds / stepMillis; step++) {
            now += stepMillis * 1_000_000L;
            arrive(callsPerStep);
            int count = Math.min(capacity, queue.size());
            for (int i = 0; i < count; i++) {
                queue.remove();
                served++;
            }
            long waited = queue.isEmpty() ? 0 : now - queue.getFirst();
            int excess = count == 0 ? 0 : detector.onSucceeded(count, queue.size(), waited, now);
            for (int i = 0; i < excess; i++) {
                queue.removeLast();
                refused++;
                refusedLate++;
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {11, 20, 100})
    void anOverloadKeepsTheServerBusyAndTheQueueShort(int callsPerStep) {
        run(20, callsPerStep);

        assertThat(served).isEqualTo(20_000);
        assertThat(queue.size()).isLessThan(250);
    }

    @Test
    void aBurstIsAdmittedTwoSecondsAfterAnOverload() {
        run(5, 100);
        run(2, 5);
        refused = 0;

        arrive(1_000);
        run(5, 5);

        assertThat(refused).isZero();
    }

    @Test
    void aLongQueueThatDoesNotGrowIsServed() {
        arrive(5_000);
        run(60, 10);

        assertThat(refused).isZero();
    }

    @Test
    void burstsThatFitDoNotProlongAnOverload() {
        run(5, 100);
        run(1, 0);
        refused = 0;

        for (int i = 0; i < 5; i++) {
            arrive(700);
            run(1, 0);
        }

        assertThat(refused).isZero();
    }

    @Test
    void onlyARecurringLullEndsTheOverloadOfASlowServer() {
        stepMillis = 100;
        capacity = 1;
        run(10, 2);
        run(1, 0);

        arrive(10);
        assertThat(queue).hasSize(2);

        run(1, 0);
        arrive(10);
        assertThat(queue).hasSize(10);
    }

    @Test
    void anOverloadThatOnlySeemedToEndRefusesNoCallThatWaits() {
        run(10, 20);
        run(2, 9);
        refused = 0;
        refusedLate = 0;

        run(5, 20);

        assertThat(refused).isPositive();
        assertThat(refusedLate).isZero();
        assertThat(queue.size()).isLessThan(250);
    }

    @Test
    void aRelapseThatLastsIsAnOverloadLikeAnyOther() {
        run(10, 20);
        refusedLate = 0;

        for (int i = 0; i < 3; i++) {
            run(4, 7);
            run(10, 20);
        }

        assertThat(refusedLate).isZero();
    }

    @Test
    void shortSurgesAreServedAgainSomeTimeAfterAnOverload() {
        run(10, 20);
        surge(3);
        refused = 0;

        surge(10);

        assertThat(refused).isZero();
    }

    private void surge(int times) {
        for (int i = 0; i < times; i++) {
            run(4, 5);
            run(1, 20);
        }
    }

    @Test
    void aSteepOverloadSoonAfterAnotherIsCutShortAsUsual() {
        run(10, 20);
        run(2, 9);

        run(2, 100);

        assertThat(queue.size()).isLessThan(250);
    }

    @Test
    void burstsOnTopOfEachOtherAreServedLongAfterAnOverload() {
        run(10, 20);
        run(11, 5);
        refused = 0;

        for (int i = 0; i < 3; i++) {
            arrive(500);
            run(1, 10);
        }

        assertThat(refused).isZero();
    }

    @Test
    void anOutageOfNearlyTheTimeoutRefusesNothing() {
        capacity = 0;
        run(9, 1);
        capacity = 10;
        run(2, 1);

        assertThat(refused).isZero();
    }

    @Test
    void callsWaitThroughAnOutage() {
        run(2, 8);
        capacity = 0;
        run(5, 8);
        capacity = 10;
        run(30, 8);

        assertThat(refused).isZero();
    }

    @Test
    void aColdServerThatCatchesUpRefusesNothing() {
        stepMillis = 100;
        capacity = 2;
        run(4, 10);
        capacity = 100;
        run(2, 10);

        assertThat(refused).isZero();
        assertThat(queue).isEmpty();
    }

    @Test
    void aServerThatPausesAgainAndAgainRefusesNothing() {
        run(5, 8);
        for (int i = 0; i < 2; i++) {
            capacity = 0;
            run(1, 8);
            capacity = 2;
            run(1, 8);
        }
        capacity = 20;
        run(5, 8);

        assertThat(refused).isZero();
    }

    @Test
    void aColdServerThatStaysSlowRefusesOnceCallsHaveWaitedForHalfTheirTimeout() {
        stepMillis = 100;
        capacity = 2;
        run(3, 20);
        // Clients send nothing further while they get no answers.
        run(3, 0);

        assertThat(queue.size()).isLessThan(10);
    }

    @Test
    void whatWouldTimeOutIsRefusedBefore() {
        arrive(20_000);
        run(9, 0);

        assertThat(queue).isEmpty();
        assertThat(served).isGreaterThan(8_500);
    }
}
