package io.quorate.runtime.host;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.EngineLimits;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.Schedules;
import io.quorate.runtime.host.snapshot.Permits;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

class BudgetsRaceTest {

    private static final int BYTES_MAX = 10_000;
    private static final EngineLimits TWO_PROPOSALS = new EngineLimits(100, 2, 150, 1, Duration.ofSeconds(1));

    @RaceTest(
            @Planted(
                    in = MemoryBudget.class,
                    right = "!used.compareAndSet(before, before + bytes)",
                    wrong = "used.addAndGet(bytes) < 0"))
    void sharesTogetherStayWithinTheBudget() {
        explore(60, () -> {
            MemoryBudget budget = new MemoryBudget(BYTES_MAX);
            MemoryBudget.Share one = budget.open();
            MemoryBudget.Share other = budget.open();
            concurrently(() -> one.tryAdd(2, 5_750), () -> other.tryAdd(2, 5_750));
            check(budget.usedBytes() > 6_000 && budget.usedBytes() <= BYTES_MAX, "one fits");
        });
    }

    @RaceTest(
            @Planted(
                    in = MemoryBudget.class,
                    right = "used.addAndGet(-Math.max(0, own.getAndSet(CLOSED)));",
                    wrong = "used.addAndGet(-Math.max(0, own.get())); own.set(CLOSED);"))
    void aClosedShareHoldsNothing() {
        explore(80, () -> {
            MemoryBudget budget = new MemoryBudget(BYTES_MAX);
            MemoryBudget.Share share = budget.open();
            share.tryAdd(100);
            concurrently(
                    () -> {
                        share.tryAdd(200);
                        share.tryAddFromPeer(BYTES_MAX);
                    },
                    () -> share.remove(100),
                    share::close);
            check(budget.usedBytes() == 0, "all is given back");
        });
    }

    @RaceTest(
            @Planted(
                    in = ProposalCapacity.class,
                    right = "if (pendingProposals.addAndGet(count) > limits.pendingProposalsMax()) {",
                    wrong =
                            "pendingProposals.set(pendingProposals.get() + count); if (pendingProposals.get() > limits.pendingProposalsMax()) {"))
    void proposalsStayWithinTheLimitsAndFreeThem() {
        explore(50, () -> {
            ProposalCapacity capacity = new ProposalCapacity(TWO_PROPOSALS, new MemoryBudget(BYTES_MAX).open());
            concurrently(() -> capacity.reserve(1, 1), () -> capacity.reserve(1, 1));
            check(capacity.reserve(1, 1) != null, "both are counted");
        });
        explore(100, () -> {
            MemoryBudget budget = new MemoryBudget(BYTES_MAX);
            ProposalCapacity capacity = new ProposalCapacity(TWO_PROPOSALS, budget.open());
            AtomicInteger large = new AtomicInteger();
            Schedules.Action proposeLarge = () -> {
                if (capacity.reserve(1, 100) == null) {
                    check(large.incrementAndGet() == 1, "only one fits");
                    large.decrementAndGet();
                    capacity.release(1, 100);
                }
            };
            concurrently(proposeLarge, proposeLarge, () -> {
                if (capacity.reserveFromPeer(10) == null) {
                    capacity.release(1, 10);
                }
            });
            check(budget.usedBytes() == 0, "the memory is free");
            check(
                    capacity.reserve(2, 151) != null
                            && capacity.reserve(3, 0) != null
                            && capacity.reserve(2, 150) == null,
                    "the limits are as at first");
        });
    }

    @RaceTest(
            @Planted(
                    in = Permits.class,
                    right = "synchronized (Permits.this) { if (!tryAcquire() &&",
                    wrong = "boolean has = tryAcquire(); synchronized (Permits.this) { if (!has &&"))
    void permitsAreNeitherLostNorDoubled() {
        explore(100, () -> {
            Permits permits = new Permits(1);
            Permits.Holder first = permits.new Holder();
            Permits.Holder leaving = permits.new Holder();
            Permits.Holder waiting = permits.new Holder();
            AtomicInteger grants = new AtomicInteger();
            first.tryAcquire();
            concurrently(
                    first::release,
                    () -> {
                        first.close();
                    },
                    () -> {
                        leaving.tryAcquire();
                        leaving.acquireOrQueue(() -> {});
                        leaving.close();
                    },
                    () -> {
                        if (waiting.acquireOrQueue(grants::incrementAndGet)) {
                            grants.incrementAndGet();
                        }
                    });
            check(grants.get() == 1 && waiting.tryAcquire(), "the waiter has the permit");
            check(!permits.new Holder().tryAcquire(), "there is no other");
        });
    }

    @RaceTest(
            @Planted(
                    in = NodeBudget.class,
                    right = "synchronized long reserveDigestTurn",
                    wrong = "long reserveDigestTurn"))
    void digestsTakeTurns() {
        explore(20, () -> {
            NodeBudget budget = new NodeBudget(BYTES_MAX);
            concurrently(() -> budget.reserveDigestTurn(1, 0), () -> budget.reserveDigestTurn(2, 0));
            check(budget.reserveDigestTurn(1, 0) == 3, "the turns follow each other");
        });
    }
}
