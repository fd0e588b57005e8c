package io.quorate.server.clock;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;

class DeadlineGateRaceTest {
    private static final EngineStatus ELECTING = Statuses.of(Optional.empty(), 1);
    private static final EngineStatus FOLLOWING = Statuses.of(Optional.of(NodeId.of(2)), 1);

    @RaceTest(
            @Planted(
                    in = DeadlineGate.class,
                    right = "if (isOpen(status)) { waiter.turn().complete(true);",
                    wrong = "if (isOpen(status)) { waiters.poll(); waiter.turn().complete(true); continue;"))
    void waitingCommandsPassInTheirOrder() {
        explore(150, () -> {
            Node node = new Node();
            node.pass(1);
            node.status = FOLLOWING;
            concurrently(() -> node.pass(2), () -> node.timers.runDue());
            node.timers.runDue();
            check(List.copyOf(node.proposed).equals(List.of(1, 2)), "each once, in order");
        });
    }

    @RaceTest(
            @Planted(
                    in = DeadlineGate.class,
                    right = "waiters.add(waiter); if (stopped) {",
                    wrong = "boolean wasStopped = stopped; waiters.add(waiter); if (wasStopped) {"))
    void aCommandThatArrivesDuringTheStopIsRefused() {
        explore(150, () -> {
            Node node = new Node();
            AtomicReference<CompletionStage<Boolean>> outcome = new AtomicReference<>();
            concurrently(() -> outcome.set(node.pass(1)), () -> node.gate.stop());
            check(outcome.get().toCompletableFuture().isCompletedExceptionally(), "it is refused");
        });
    }

    private static final class Node extends StubEngine {
        final ManualLoop timers = new ManualLoop();
        final Queue<Integer> proposed = new ConcurrentLinkedQueue<>();
        volatile EngineStatus status = ELECTING;

        /** Only a leader needs clocks. */
        final DeadlineGate gate = new DeadlineGate(Duration.ofSeconds(1), this, null, null, timers);

        @Override
        public EngineStatus status() {
            return status;
        }

        CompletionStage<Boolean> pass(int command) {
            return gate.pass(() -> CompletableFuture.completedFuture(proposed.add(command)));
        }
    }
}
