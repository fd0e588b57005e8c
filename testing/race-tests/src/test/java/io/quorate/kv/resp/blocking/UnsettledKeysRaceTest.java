package io.quorate.kv.resp.blocking;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

class UnsettledKeysRaceTest {
    private static final List<Bytes> KEYS = List.of(Bytes.utf8("list"));
    private static final List<Unit.Step> PUSH = List.of(new Unit.Step(0, Request.of("lpush", KEYS.get(0))));

    @RaceTest(
            @Planted(
                    in = UnsettledKeys.class,
                    right = "counts.merge(key, 1, Integer::sum)",
                    wrong = "counts.put(key, counts.getOrDefault(key, 0) + 1)"))
    void aKeyIsUnsettledUntilItsLastChangeEnds() {
        explore(50, () -> {
            UnsettledKeys keys = new UnsettledKeys(100);
            Runnable endFirst = keys.beginChange(KEYS);
            AtomicReference<Runnable> endSecond = new AtomicReference<>();
            AtomicReference<CompletableFuture<?>> write = new AtomicReference<>();
            concurrently(
                    () -> endFirst.run(),
                    () -> endSecond.set(keys.beginChange(KEYS)),
                    () -> write.set(keys.whenChanged()));
            check(keys.isNamedIn(PUSH) && !keys.whenChanged().isDone(), "an open change counts");
            endSecond.get().run();
            check(!keys.isNamedIn(PUSH) && write.get().isDone(), "the write goes on");
        });
    }
}
