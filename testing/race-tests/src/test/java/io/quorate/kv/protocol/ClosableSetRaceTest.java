package io.quorate.kv.protocol;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.atomic.AtomicBoolean;

class ClosableSetRaceTest {

    @RaceTest(
            @Planted(
                    in = ClosableSet.class,
                    right = "items.add(item); if (closed) {",
                    wrong = "boolean wasClosed = closed; items.add(item); if (wasClosed) {"))
    void anItemIsRefusedOrSeenByTheClose() {
        explore(100, () -> {
            ClosableSet<String> set = new ClosableSet<>();
            AtomicBoolean isAccepted = new AtomicBoolean();
            AtomicBoolean isSeen = new AtomicBoolean();
            concurrently(
                    () -> isAccepted.set(set.add("call")),
                    () -> isSeen.set(set.close().contains("call")));
            check(!isAccepted.get() || isSeen.get(), "somebody ends the item");
            check(set.items().isEmpty() != isAccepted.get(), "a refused item does not stay");
        });
    }
}
