package io.quorate.runtime.support;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.ConsensusError;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.CompletableFuture;

class OpenResultsRaceTest {

    @RaceTest(
            @Planted(
                    in = OpenResults.class,
                    right =
                            "List<CompletableFuture<?>> left; synchronized (this) { failure = why; left = List.copyOf(open);",
                    wrong =
                            "List<CompletableFuture<?>> left; synchronized (this) { left = List.copyOf(open); } synchronized (this) { failure = why;"))
    void noResultOutlivesTheFailure() {
        explore(50, () -> {
            OpenResults results = new OpenResults();
            CompletableFuture<Void> early = results.add(new CompletableFuture<>());
            CompletableFuture<Void> late = new CompletableFuture<>();
            concurrently(
                    () -> results.add(late),
                    () -> early.complete(null),
                    () -> results.failAll(new ConsensusError.Closed()));
            check(late.isCompletedExceptionally(), "it has failed");
        });
    }
}
