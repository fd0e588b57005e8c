package io.quorate.runtime.session;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.Echo;
import io.quorate.api.QueuedEngine;
import io.quorate.api.Replicas;
import io.quorate.api.SubmitLimits;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.host.QueuedLanes;
import io.quorate.runtime.storage.Storages;
import io.quorate.support.Burst;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

class SubmitterRaceTest {

    @RaceTest(
            @Planted(
                    in = Submitter.class,
                    right = "arrived.clear(); sendQueued(view, actions); }",
                    wrong = "sendQueued(view, actions); } synchronized (this) { arrived.clear(); }"))
    void eachCommandIsAppliedOnceAndGetsItsOwnResult() {
        explore(40, () -> {
            World world = new World();
            concurrently(() -> world.submit("a"), () -> world.submit("b"));
            world.checkAllApplied();
        });
        explore(25, () -> {
            World world = new World();
            concurrently(
                    () -> world.submit("a"),
                    () -> Burst.run(() -> {
                        world.submit("b");
                        world.submit("c");
                    }),
                    world.engine.requests::runAll);
            world.checkAllApplied();
        });
    }

    @RaceTest(@Planted(in = Submitter.class, right = "queue.addAll(arrived);", wrong = ""))
    void everyCommandEndsWhenTheSessionsClose() {
        explore(40, () -> {
            World world = new World();
            concurrently(() -> world.submit("a"), world.sessions::close);
            check(world.results.values().stream().allMatch(Replicas::isDone), "it has ended");
        });
        explore(25, () -> {
            World world = new World();
            AtomicReference<CompletionStage<Void>> drained = new AtomicReference<>();
            world.submit("a");
            world.settle();
            world.submit("b");
            concurrently(() -> world.submit("c"), world.engine.requests::runAll, world.lanes.timers::runNext, () -> {
                drained.set(world.sessions.drain());
                world.sessions.close();
            });
            check(world.results.values().stream().allMatch(Replicas::isDone), "each has ended");
            check(Replicas.isDone(drained.get()), "none is pending");
        });
    }

    private static final class World {
        final Echo state = new Echo();
        final QueuedLanes lanes = new QueuedLanes();
        final ReplicaSessions sessions =
                new ReplicaSessions(Replicas.context(Storages.inMemory(), state), SubmitLimits.DEFAULT, lanes, () -> 1);
        final QueuedEngine engine = new QueuedEngine(sessions.stateMachine());
        final Map<Bytes, CompletionStage<Bytes>> results = new HashMap<>();

        World() {
            sessions.start(engine);
        }

        void submit(String text) {
            Bytes command = Bytes.utf8(text);
            CompletionStage<Bytes> result = sessions.submit(null, command);
            synchronized (results) {
                results.put(command, result);
            }
        }

        void checkAllApplied() {
            settle();
            check(state.commands.size() == results.size(), "each is applied once");
            results.forEach((command, result) ->
                    check(command.equals(result.toCompletableFuture().getNow(null)), "it has its own result"));
        }

        /** Runs no timer, whose flush would hide a lost wake-up. */
        void settle() {
            while (engine.requests.runNext() || lanes.loop.runNext()) {}
        }
    }
}
