package io.quorate.server.top;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.protocol.meter.StoredKeys;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.Schedules.Action;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

class LargestKeysRaceTest {

    @RaceTest({
        @Planted(
                in = LargestKeys.class,
                right = "synchronized CompletionStage<Void> refresh(",
                wrong = "CompletionStage<Void> refresh("),
        @Planted(in = LargestKeys.class, right = "ATTENTION_NANOS) { isReading = true;", wrong = "ATTENTION_NANOS) {")
    })
    void questionDuringAScanSharesIt() {
        explore(60, () -> {
            ManualLoop timers = new ManualLoop();
            TwoPages keys = new TwoPages();
            LargestKeys largest = new LargestKeys(keys, () -> 1, timers);
            AtomicInteger answered = new AtomicInteger();
            Action asker = () -> largest.refresh().thenRun(answered::incrementAndGet);
            asker.run();
            concurrently(asker, timers::runDue);
            timers.runDue();
            check(answered.get() == 2, "both questions are answered");
            check(keys.reads.get() == 2, "each page is read once");
        });
    }

    private static final class TwoPages implements StoredKeys {
        final AtomicInteger reads = new AtomicInteger();

        @Override
        public CompletionStage<Long> count() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Page> page(Bytes cursor) {
            reads.incrementAndGet();
            return CompletableFuture.completedFuture(
                    new Page(List.of(), cursor.size() == 0 ? Optional.of(Bytes.utf8("second")) : Optional.empty()));
        }
    }
}
