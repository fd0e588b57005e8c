package io.quorate.runtime.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineLimits;
import io.quorate.runtime.host.MemoryBudget;
import io.quorate.support.ApplyCost;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AdmissionQueueTest {

    private long now;
    private final ApplyCost cost = new ApplyCost();
    private final MemoryBudget memory = new MemoryBudget(64 << 20);
    private final AdmissionQueue<Boolean> queue = new AdmissionQueue<>(
            engineWith(cost),
            EngineLimits.DEFAULT,
            new PendingLimit(EngineLimits.DEFAULT, memory),
            this::tryPass,
            () -> now,
            (result, failure) -> result);
    private final Deque<CompletableFuture<Boolean>> inFlight = new ArrayDeque<>();
    private final List<CompletableFuture<Boolean>> results = new ArrayList<>();
    private final List<Integer> begun = new ArrayList<>();

    private boolean isGateOpen = true;
    private Runnable wake;

    private static ConsensusEngine engineWith(ApplyCost cost) {
        return (ConsensusEngine) Proxy.newProxyInstance(
                AdmissionQueueTest.class.getClassLoader(),
                new Class<?>[] {ConsensusEngine.class, ApplyCost.Source.class},
                (engine, method, arguments) -> Optional.of(cost));
    }

    private boolean tryPass(long nowNanos, Runnable later) {
        wake = later;
        return isGateOpen;
    }

    private void pass(int count, int bytes) {
        for (int i = 0; i < count; i++) {
            int number = results.size();
            results.add(queue.pass(bytes, () -> {
                        begun.add(number);
                        inFlight.add(new CompletableFuture<>());
                        return inFlight.getLast();
                    })
                    .toCompletableFuture());
        }
    }

    private void endAll(boolean wasApplied) {
        while (!inFlight.isEmpty()) {
            inFlight.remove().complete(wasApplied);
        }
    }

    @Test
    void anOverloadRefusesOnlyWhatHasNotBegun() {
        for (int step = 0; step < 1_000; step++) {
            now += 10_000_000;
            pass(10, 100);
            inFlight.remove().complete(true);
        }
        endAll(true);

        assertThat(begun)
                .isSorted()
                .hasSizeBetween(1_000, 1_200)
                .allMatch(number -> results.get(number).getNow(false));
        assertThat(results)
                .filteredOn(CompletableFuture::isCompletedExceptionally)
                .hasSize(10_000 - begun.size());
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void theBacklogOfACrowdIsRefusedAlthoughItDoesNotGrow() {
        assertThat(refusedOfACrowd(10_000_000)).isGreaterThan(2_500);
    }

    @Test
    void theBacklogOfACrowdWaitsIfTheStateMachineIsNotWhatHoldsItUp() {
        assertThat(refusedOfACrowd(100_000)).isZero();
    }

    /** Serves 20 callers with 3,000 attempts for two seconds, at 100 a second. */
    private long refusedOfACrowd(long applyNanos) {
        for (int i = 0; i < 3_000; i++) {
            results.add(queue.pass(i % 20, 1, () -> {
                        inFlight.add(new CompletableFuture<>());
                        return inFlight.getLast();
                    })
                    .toCompletableFuture());
        }
        for (int step = 0; step < 200 && !inFlight.isEmpty(); step++) {
            now += 10_000_000;
            cost.onBatch(1, 0, applyNanos);
            inFlight.remove().complete(true);
        }
        return results.stream()
                .filter(CompletableFuture::isCompletedExceptionally)
                .count();
    }

    @Test
    void fewAttemptsBeginWhileResultsAreLarge() {
        for (int i = 0; i < 100; i++) {
            queue.onResult(3 << 20);
        }

        pass(20, 1);

        assertThat(begun).containsExactly(0, 1, 2);
    }

    @Test
    void attemptsWaitInTheirOrderUntilTheGateWakesThem() {
        isGateOpen = false;
        pass(2, 1);
        isGateOpen = true;
        pass(1, 1);
        assertThat(begun).isEmpty();

        wake.run();

        assertThat(begun).containsExactly(0, 1, 2);
    }

    @Test
    void attemptsAtAFormerLeaderHoldUpNothing() {
        pass(2, 2 << 20);

        queue.onLeaderChanged();

        assertThat(begun).containsExactly(0, 1);
    }

    @Test
    void anAttemptDoesNotBeginAfterItsTimeout() {
        pass(2, 2 << 20);
        now += EngineLimits.DEFAULT.proposalTimeout().toNanos();
        endAll(false);

        assertThat(begun).containsExactly(0);
        assertThat(results.get(1)).isCompletedExceptionally();
    }

    @Test
    void whatWaitsIsBoundedInBytesAndNotInItsNumber() {
        pass(50_000, 10);
        assertThat(results).noneMatch(CompletableFuture::isDone);

        pass(100, 1 << 20);
        assertThat(memory.usedBytes()).isBetween(31L << 20, 33L << 20);
    }
}
