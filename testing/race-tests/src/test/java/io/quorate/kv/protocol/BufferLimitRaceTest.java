package io.quorate.kv.protocol;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

class BufferLimitRaceTest {
    private static final int LARGE = 64 << 10;

    @RaceTest(
            @Planted(
                    in = BufferLimit.class,
                    right = "count(-counted(held.getAndSet(CLOSED)));",
                    wrong = "count(-counted(held.get())); held.set(CLOSED);"))
    void aClosedShareHoldsNothing() {
        explore(100, () -> {
            BufferLimit limit = new BufferLimit(2 * LARGE, () -> 0);
            BufferLimit.Share share = limit.open(() -> {});
            concurrently(
                    () -> {
                        share.add(LARGE);
                        share.add(-LARGE / 2);
                    },
                    () -> share.tryAdd(2 * LARGE),
                    () -> share.close());
            check(limit.heldBytes() == 0, "the budget returns to zero");
        });
    }

    @RaceTest(@Planted(in = BufferLimit.class, right = "count(change);", wrong = "total.set(total.get() + change);"))
    void sharesStayWithinTheLimitTogether() {
        explore(100, () -> {
            BufferLimit limit = new BufferLimit(2 * LARGE, () -> 0);
            BufferLimit.Share common = limit.open(() -> {});
            AtomicLong granted = new AtomicLong();
            concurrently(
                    () -> granted.addAndGet(limit.open(() -> {}).tryAdd(LARGE) ? LARGE : 0),
                    () -> granted.addAndGet(common.tryAdd(LARGE) ? LARGE : 0),
                    () -> {
                        common.add(LARGE);
                        common.add(-LARGE);
                    });
            check(granted.get() <= LARGE, "the limit holds");
            check(limit.heldBytes() == granted.get(), "only granted bytes count");
        });
    }

    @RaceTest(
            @Planted(
                    in = BufferLimit.class,
                    right = "markProgress(); } } while (!held.compareAndSet(before, before + bytes));",
                    wrong =
                            "if (change < 0) { markProgress(); } } } while (!held.compareAndSet(before, before + bytes)); markProgress();"))
    void anIdleShareThatBeginsToHoldBytesIsNotEvicted() {
        explore(100, () -> {
            AtomicLong nanos = new AtomicLong();
            AtomicBoolean isEvicted = new AtomicBoolean();
            BufferLimit limit = new BufferLimit(LARGE, nanos::get);
            BufferLimit.Share idle = limit.open(() -> isEvicted.set(true));
            idle.add(LARGE);
            idle.add(-LARGE);
            nanos.set(2 * BufferLimit.STALL.toNanos());
            limit.open(() -> {}).add(LARGE);
            concurrently(() -> idle.add(LARGE), () -> limit.evictStalled());
            check(!isEvicted.get(), "only a stalled client is evicted");
        });
    }
}
