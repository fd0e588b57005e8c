package io.quorate.simulation.failures;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.ReadMode;
import io.quorate.api.internal.FutureFailure;
import io.quorate.simulation.failures.Step.Stage;
import io.quorate.testkit.sim.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The callers of a world. They read and submit at any node, and some of their commands and timers fail. A command with
 * a key is repeated until it has an answer, and sometimes afterwards.
 */
final class Clients {

    private static final long REPEAT_NANOS = 2_500_000_000L;
    private static final ReadMode STALE = new ReadMode.Stale(Duration.ofDays(1));

    /** Further callers wait, so that a group which stands still is not flooded afterwards. */
    private static final int OPEN_MAX = 12;

    private final FailureWorld world;
    private final History history;
    private final SimRandom random;
    private final double failingShare;
    private final List<Step> keyed = new ArrayList<>();

    /** When each command that has a key and no answer is repeated. */
    private final Map<Step, Long> open = new LinkedHashMap<>();

    Clients(FailureWorld world) {
        this.world = world;
        this.history = world.history;
        this.random = world.fleet.random("clients");
        this.failingShare = random.between(0.03, 0.15);
    }

    boolean areAnswered() {
        return open.isEmpty();
    }

    /** Makes the next requests at a process. */
    void act(NodeProcess process) {
        for (Step step : List.copyOf(open.keySet())) {
            if (open.getOrDefault(step, Long.MAX_VALUE) <= world.fleet.now()) {
                submitWithKey(process, step);
            }
        }
        if (random.chance(0.3)) {
            read(process);
        }
        if (world.fleet.haveFaultsStopped() || open.size() >= OPEN_MAX) {
            return;
        }
        for (int burst = random.chance(0.1) ? 4 : random.below(2); burst > 0; burst--) {
            Step step = newStep(false);
            if (world.kind != FailureWorld.Kind.WITHOUT_VERSION && random.chance(0.25)) {
                step.timer = newStep(true);
            }
            if (random.chance(0.6)) {
                keyed.add(step);
                submitWithKey(process, step);
            } else {
                submit(process, null, step);
            }
        }
        List<Step> bad = keyed.stream().filter(step -> !step.isSound()).toList();
        if (!bad.isEmpty() && random.chance(0.05)) {
            submitWithKey(process, bad.get(random.below(bad.size())));
        }
    }

    /** Submits more commands that fail everywhere than the group can undo. */
    void flood(NodeProcess process) {
        for (int i = 0; i < 3; i++) {
            Step step = history.newStep(false, Stage.HALFWAY);
            world.nodes.forEach(node -> step.failing.add(node.id()));
            submit(process, null, step);
        }
    }

    private Step newStep(boolean isTimer) {
        List<Stage> stages = isTimer ? List.of(Stage.START, Stage.HALFWAY, Stage.STORE) : List.of(Stage.values());
        Stage stage = stages.get(random.below(stages.size()));
        boolean lacksStore = stage == Stage.STORE && world.kind != FailureWorld.Kind.ON_DISK;
        Step step = history.newStep(isTimer, lacksStore ? Stage.HALFWAY : stage);
        if (random.chance(failingShare)) {
            drawFailures(step);
        }
        return step;
    }

    /** Nodes that join later mostly have code with which the step succeeds. */
    private void drawFailures(Step step) {
        List<Node> nodes = random.chance(0.2) ? world.nodes : world.nodesInUse();
        Node one = nodes.get(random.below(nodes.size()));
        int reach = random.below(10);
        for (Node node : nodes) {
            boolean fails = switch (reach) {
                case 0 -> node.equals(one);
                case 1 -> random.chance(0.5);
                case 2, 3 -> !node.equals(one);
                default -> true;
            };
            if (fails) {
                step.failing.add(node.id());
            }
        }
        step.failsOnce = random.chance(0.3);
    }

    /** Submits a command that fails nowhere, and repeats it until it has a result. */
    Step submitSound(NodeProcess process) {
        Step step = history.newStep(false, Stage.START);
        submitWithKey(process, step);
        return step;
    }

    private void submitWithKey(NodeProcess process, Step step) {
        open.put(step, world.fleet.now() + REPEAT_NANOS);
        submit(process, "key " + step.number, step);
    }

    private void submit(NodeProcess process, @Nullable String key, Step step) {
        process.node().log("submits " + step + ", failing at " + step.failing);
        Bytes command = Codec.LONG.encode(step.number);
        process.application.isSubmitting = true;
        CompletionStage<Bytes> result = key == null
                ? process.replica().submit(command)
                : process.replica().submit(key, command);
        process.application.isSubmitting = false;
        onEnd(process, result, value -> onResult(process, step, value), error -> onFailure(step, key != null, error));
    }

    private <T> void onEnd(
            NodeProcess process, CompletionStage<T> request, Consumer<T> onValue, Consumer<ConsensusError> onError) {
        request.whenComplete((value, failure) -> process.run(() -> {
            if (failure == null) {
                onValue.accept(value);
            } else if (FutureFailure.of(failure) instanceof ConsensusException known) {
                onError.accept(known.error());
            } else if (process.replica().failure().isEmpty()) {
                world.fleet.fail("a request at node " + process.id() + " ends with " + failure);
            }
        }));
    }

    private void onResult(NodeProcess process, Step step, Bytes result) {
        open.remove(step);
        try {
            history.onResult(step, history.state(process.application.machine().decodeResult(result)));
        } catch (CommandFailedException e) {
            history.onFailedResult(step, e.type() + ": " + e.getMessage());
        }
    }

    private void onFailure(Step step, boolean hasKey, ConsensusError error) {
        if (hasKey) {
            open.replace(step, world.fleet.now() + REPEAT_NANOS / 10);
        } else {
            step.isRefused = error instanceof ConsensusError.Overloaded || error instanceof ConsensusError.Invalid;
        }
        if (error instanceof ConsensusError.Overloaded overloaded) {
            world.note("overloaded: " + overloaded.resource());
        }
    }

    private void read(NodeProcess process) {
        ReadMode mode = random.chance(0.3) ? STALE : ReadMode.LINEARIZABLE;
        int floor = history.floor();
        onEnd(
                process,
                process.replica().read(mode, process.application::query),
                state -> {
                    if (mode.equals(ReadMode.LINEARIZABLE)) {
                        history.onRead(process.id(), state, floor);
                        world.note("linearizable read");
                    } else if (process.failedCommands().pending().isPresent()) {
                        world.note("stale read at a replica that waits");
                    }
                },
                error -> {});
    }
}
