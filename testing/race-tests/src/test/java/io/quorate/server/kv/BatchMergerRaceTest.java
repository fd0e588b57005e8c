package io.quorate.server.kv;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.kv.fake.Answers;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.support.Burst;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

class BatchMergerRaceTest {

    @RaceTest(
            @Planted(
                    in = BatchMerger.class,
                    right =
                            "long lingerMillis; synchronized (this) { entriesInFlight--; if (entriesInFlight > 0 || held.isEmpty()) {",
                    wrong =
                            "long lingerMillis; boolean isEmpty; synchronized (this) { isEmpty = held.isEmpty(); } synchronized (this) { entriesInFlight--; if (entriesInFlight > 0 || isEmpty) {"))
    void eachBatchIsProposedOnceWithoutTheTimer() {
        explore(150, () -> {
            Leader leader = new Leader();
            leader.merger.add("kind", 1, 1);
            concurrently(
                    () -> leader.merger.add("kind", 2, 1),
                    () -> Burst.run(() -> leader.merger.add("other", 3, 1)),
                    () -> leader.engine.give());
            leader.engine.give();
            leader.checkProposed();
        });
    }

    @RaceTest(
            @Planted(
                    in = BatchMerger.class,
                    right = "synchronized Collection<List<T>> takeHeld()",
                    wrong = "Collection<List<T>> takeHeld()"))
    void eachBatchIsProposedOnceAlthoughRoundsAreSlowOrFull() {
        explore(40, () -> {
            Leader leader = new Leader();
            leader.merger.add("kind", 1, 1);
            leader.merger.add("kind", 2, 1);
            concurrently(
                    () -> leader.merger.add("kind", 3, BatchMerger.FULL_BYTES),
                    () -> leader.engine.give(),
                    () -> leader.timers.advance(BatchMerger.HOLD_MILLIS_MAX));
            leader.engine.give();
            leader.checkProposed();
        });
    }

    private static final class Leader {
        final ManualLoop timers = new ManualLoop();
        final Answers engine = new Answers();
        final Queue<Integer> proposed = new ConcurrentLinkedQueue<>();
        final BatchMerger<Integer> merger = new BatchMerger<>(timers, batches -> {
            proposed.addAll(batches);
            return engine.later(() -> true);
        });

        void checkProposed() {
            check(proposed.size() == 3 && proposed.containsAll(List.of(1, 2, 3)), "each once");
        }
    }
}
