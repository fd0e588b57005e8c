package io.quorate.runtime.admission;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.Echo;
import io.quorate.api.EngineLimits;
import io.quorate.api.ProposalResult;
import io.quorate.api.QueuedEngine;
import io.quorate.api.Replicas;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

class AdmissionQueueRaceTest {

    private static final int WHOLE_WINDOW_BYTES = 2 << 20;

    @RaceTest(
            @Planted(
                    in = AdmissionQueue.class,
                    right = "private synchronized @Nullable Attempt takeNext",
                    wrong = "private @Nullable Attempt takeNext"))
    void everyWaitingAttemptBegins() {
        explore(60, () -> {
            QueuedEngine engine = new QueuedEngine(new Echo());
            AdmissionQueue<ProposalResult> queue = new AdmissionQueue<>(
                    engine,
                    EngineLimits.DEFAULT,
                    new PendingLimit(EngineLimits.DEFAULT),
                    AdmissionQueue.Gate.OPEN,
                    () -> 0,
                    (result, failure) -> true);
            List<CompletionStage<?>> results = new CopyOnWriteArrayList<>();
            Runnable propose = () -> results.add(queue.pass(WHOLE_WINDOW_BYTES, () -> engine.propose(Bytes.EMPTY)));
            propose.run();
            propose.run();
            concurrently(propose::run, engine.requests::runNext);
            while (engine.requests.runNext()) {}
            check(results.stream().allMatch(Replicas::hasSucceeded), "each has its result");
        });
    }
}
