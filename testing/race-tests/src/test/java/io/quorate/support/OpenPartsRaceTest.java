package io.quorate.support;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.atomic.AtomicInteger;

class OpenPartsRaceTest {

    @RaceTest(@Planted(in = OpenParts.class, right = "synchronized void close", wrong = "void close"))
    void eachCloseReturnsOnlyWhenAllPartsAreClosed() {
        explore(30, () -> {
            OpenParts parts = new OpenParts();
            AtomicInteger closes = new AtomicInteger();
            parts.add(closes::incrementAndGet);
            concurrently(
                    () -> {
                        parts.add(() -> {});
                        parts.close();
                        check(closes.get() == 1, "it is closed once");
                    },
                    () -> {
                        if (parts.areOpen()) {
                            parts.close();
                        }
                        check(closes.get() == 1, "it is closed once");
                    });
        });
    }
}
