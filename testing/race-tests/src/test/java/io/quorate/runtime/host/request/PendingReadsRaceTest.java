package io.quorate.runtime.host.request;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

class PendingReadsRaceTest {

    private static final ReadResult READY = new ReadResult.Ready(1, () -> true);

    @RaceTest(@Planted(in = PendingReads.class, right = "open = equals(open) ? null : open;", wrong = ""))
    void aReadThatMeetsAnEndingBatchGetsOneOutcome() {
        explore(40, () -> {
            PendingReads reads = new PendingReads(2);
            AtomicInteger outcomes = new AtomicInteger();
            Consumer<ReadResult> reader = result -> outcomes.incrementAndGet();
            PendingReads.Batch first = Objects.requireNonNull(reads.add(ReadMode.LINEARIZABLE, 0, reader));
            concurrently(() -> first.complete(READY), () -> {
                PendingReads.Batch next = reads.add(ReadMode.LINEARIZABLE, 0, reader);
                if (next != null) {
                    next.complete(READY);
                }
            });
            check(outcomes.get() == 2, "each read has one outcome");
        });
    }
}
