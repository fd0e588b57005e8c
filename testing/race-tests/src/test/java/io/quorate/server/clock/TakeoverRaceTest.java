package io.quorate.server.clock;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.EngineStatus;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.kv.fake.Answers;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

class TakeoverRaceTest {
    private static final EngineStatus FIRST = leading(1);
    private static final EngineStatus SECOND = leading(2);

    @RaceTest(
            @Planted(
                    in = Takeover.class,
                    right = "begun.getAndAccumulate(epoch, Math::max) < epoch) {",
                    wrong = "begun.get() < epoch) { begun.set(epoch);"))
    void theNewestEpochIsTakenOverWithOneRead() {
        explore(100, () -> {
            Answers reads = new Answers();
            Takeover takeover = new Takeover(new StubEngine() {
                @Override
                public CompletionStage<ReadResult> read(ReadMode mode) {
                    return reads.later(() -> ReadResult.Ready.at(1));
                }
            });
            takeover.isComplete(FIRST);
            concurrently(() -> takeover.isComplete(SECOND), () -> takeover.isComplete(SECOND));
            check(reads.mostOpen() == 2, "one read for each epoch");
            concurrently(() -> reads.give(), () -> reads.give());
            check(takeover.isComplete(SECOND), "the newest epoch counts");
        });
    }

    private static EngineStatus leading(long epoch) {
        return Statuses.of(Optional.of(Statuses.SELF), epoch);
    }
}
