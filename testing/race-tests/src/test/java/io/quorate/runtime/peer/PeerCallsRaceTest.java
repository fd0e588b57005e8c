package io.quorate.runtime.peer;

import static io.quorate.api.Replicas.CLUSTER;
import static io.quorate.api.Replicas.ONE;
import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.QueuedNetwork;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.runtime.host.QueuedLanes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

class PeerCallsRaceTest {

    @RaceTest(
            @Planted(
                    in = PeerCalls.class,
                    right =
                            "open.put(id, answer); answer.whenComplete((bytes, failure) -> open.remove(id)); if (isClosed) {",
                    wrong = "boolean wasClosed = isClosed; open.put(id, answer); if (wasClosed) {"))
    void everyCallEndsWithTheCloseOrGetsItsOwnAnswer() {
        explore(50, () -> {
            World world = new World();
            concurrently(() -> world.call(Bytes.EMPTY), world.calls::close);
            check(world.answers.get(0).isDone(), "it has ended");
        });
        explore(30, () -> {
            World world = new World();
            concurrently(
                    () -> {
                        world.call(Bytes.EMPTY);
                        world.lanes.settle();
                    },
                    () -> world.call(Bytes.utf8("a")));
            world.lanes.settle();
            check(world.answers.stream().allMatch(answer -> answer.getNow(false)), "each has its own answer");
        });
    }

    private static final class World {
        final QueuedLanes lanes = new QueuedLanes();
        final PeerCalls calls =
                new PeerCalls(new PeerCalls.Route(CLUSTER, ONE, new QueuedNetwork().transportOf(ONE), 0), lanes, 0);
        final List<CompletableFuture<Boolean>> answers = new CopyOnWriteArrayList<>();

        World() {
            calls.serve("echo", (from, request) -> CompletableFuture.completedFuture(request));
            calls.start();
        }

        void call(Bytes request) {
            answers.add(calls.call(ONE, "echo", request, Duration.ofSeconds(1)).thenApply(request::equals));
        }
    }
}
