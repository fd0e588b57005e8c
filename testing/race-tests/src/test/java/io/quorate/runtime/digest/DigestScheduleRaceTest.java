package io.quorate.runtime.digest;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.Echo;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.api.Replicas;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.digest.DigestMessages.Request;
import io.quorate.runtime.host.NodeBudget;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.support.DigestInterval;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

class DigestScheduleRaceTest {

    private static final Bytes REJECTED = Bytes.wrap(new byte[] {1});

    private static final EngineStatus LEADING = new EngineStatus(
            Replicas.ONE,
            "",
            EngineStatus.Health.RUNNING,
            "",
            true,
            Optional.of(Replicas.ONE),
            1,
            0,
            0,
            0,
            Membership.initial(List.of(Member.voter(Replicas.ONE, "one"), Member.voter(Replicas.TWO, "two"))),
            List.of(),
            Optional.empty());

    @RaceTest({
        @Planted(
                in = DigestSchedule.class,
                right = "hasStateTimer.set(false); if (!maySleep || (hasChanged && leads())) {",
                wrong = "boolean isDue = hasChanged && leads(); hasStateTimer.set(false); if (isDue) {"),
        @Planted(
                in = DigestSchedule.class,
                right =
                        "hasChanged = false; comparisons.compareStates().whenComplete((done, failure) -> endStateTimer());",
                wrong =
                        "comparisons.compareStates().whenComplete((done, failure) -> { hasChanged = false; endStateTimer(); });")
    })
    void theLastChangeIsComparedBeforeTheGroupSleeps() {
        explore(80, () -> {
            World world = new World();
            world.change(1);
            concurrently(() -> world.change(2), world.lanes.timers::runAll);
            world.lanes.timers.runAll();
            check(world.compared == 2, "the last state is compared");
        });
    }

    @RaceTest(
            @Planted(
                    in = DigestSchedule.class,
                    right = "hasRejectionTimer.set(false); if (samples.newestRejection() > samples.answered()) {",
                    wrong =
                            "boolean isDue = samples.newestRejection() > samples.answered(); hasRejectionTimer.set(false); if (isDue) {"))
    void theLastRejectionIsCompared() {
        explore(80, () -> {
            World world = new World();
            world.lanes.timers.runAll();
            world.reject(1);
            concurrently(() -> world.reject(2), world.lanes.timers::runNext);
            world.lanes.timers.runAll();
            check(world.samples.answered() == 2, "a comparison covers the last rejection");
        });
    }

    /** The leader of a group that may sleep, whose comparisons end at once. */
    private static final class World implements DigestSchedule.Comparisons {
        final QueuedLanes lanes = new QueuedLanes();
        final StateReader reader =
                new StateReader(new Echo(), lanes, SpoolFolder.NONE, new Progress(OperationProgress.Kind.DIGEST));
        final Samples samples = new Samples(() -> 0, 0, true, reader, lanes::nanoTime);
        final DigestSchedule schedule = new DigestSchedule(
                this, samples, reader, lanes, new NodeBudget(Long.MAX_VALUE), DigestInterval.MIN, true);
        volatile long compared;

        World() {
            schedule.start();
        }

        void change(long position) {
            samples.onSkipped(position);
            schedule.onProgress();
        }

        void reject(long position) {
            samples.onApplied(List.of(new Decision(position, 1, Bytes.EMPTY)), List.of(REJECTED));
            schedule.onRejection();
        }

        @Override
        public EngineStatus status() {
            return LEADING;
        }

        @Override
        public CompletionStage<Boolean> compareRejections() {
            samples.answer(new Request(1, samples.position(), false, 0));
            return CompletableFuture.completedFuture(false);
        }

        @Override
        public CompletionStage<?> compareStates() {
            compared = samples.position();
            return CompletableFuture.completedFuture(null);
        }
    }
}
