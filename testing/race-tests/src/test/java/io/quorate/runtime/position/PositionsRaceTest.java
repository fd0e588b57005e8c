package io.quorate.runtime.position;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Echo;
import io.quorate.api.Positioned;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.feed.Feed;
import io.quorate.runtime.host.QueuedLanes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

class PositionsRaceTest {

    @RaceTest(
            @Planted(
                    in = TrackedStateMachine.class,
                    right = "position = last; } finally { lock.unlock(); }",
                    wrong = "} finally { lock.unlock(); } position = last;"))
    void aReadAtAPositionRunsWithoutATimerAndSeesExactlyItsOwn() {
        explore(100, () -> {
            Echo state = new Echo();
            ReplicaPositions positions = new ReplicaPositions(
                    state,
                    new HistoryNames(() -> List.of("history"), () -> 0),
                    new QueuedLanes(),
                    Duration.ofSeconds(1),
                    1,
                    new Feed(0, false));
            AtomicReference<CompletableFuture<Positioned<Integer>>> read = new AtomicReference<>();
            concurrently(
                    () -> {
                        apply(positions, 1);
                        apply(positions, 2);
                    },
                    () -> read.set(readAtOne(positions, state)));
            Positioned<Integer> seen = read.get().getNow(null);
            check(seen != null && seen.value() >= 1, "it has seen its position");
            check(seen.position().index() == seen.value(), "its position is exact");
        });
    }

    private static void apply(ReplicaPositions positions, long index) {
        positions.stateMachine().apply(List.of(new Decision(index, 1, Bytes.EMPTY)));
    }

    private static CompletableFuture<Positioned<Integer>> readAtOne(ReplicaPositions positions, Echo state) {
        return positions
                .await(positions.at(1))
                .thenCompose(ready -> positions.query(state.commands::size, Runnable::run))
                .toCompletableFuture();
    }
}
