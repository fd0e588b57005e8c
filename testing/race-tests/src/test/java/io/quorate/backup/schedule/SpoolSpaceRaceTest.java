package io.quorate.backup.schedule;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.Schedules;

class SpoolSpaceRaceTest {

    private static final long SPARE_BYTES = 1 << 30;

    /** A spool that saw no spare space would drop its commands. */
    @RaceTest(
            @Planted(
                    in = SpoolSpace.class,
                    right = "lastSpareBytes = spareBytes.getAsLong(); nextCheckNanos = now + CHECK_NANOS;",
                    wrong = "nextCheckNanos = now + CHECK_NANOS; lastSpareBytes = spareBytes.getAsLong();"))
    void theDiskDoesNotSeemFullWhileItIsFirstMeasured() {
        explore(30, () -> {
            SpoolSpace space = new SpoolSpace(1 << 20, () -> SPARE_BYTES, () -> 0);
            Schedules.Action spool = () -> check(space.spareBytes() == SPARE_BYTES, "it sees a measured value");
            concurrently(spool, spool);
        });
    }
}
