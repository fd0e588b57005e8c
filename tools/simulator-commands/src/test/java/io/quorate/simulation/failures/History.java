package io.quorate.simulation.failures;

import io.quorate.api.NodeId;
import io.quorate.testkit.sim.Fleet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All states that any replica has had, as a tree whose edges are steps, and the rules for it.
 *
 * <p>The tree is one line unless the operator gives up a step: by removing all members at which it has succeeded, or by
 * overruling them. Their branch is then lost. The commands on it stay in the log, so the group must still apply the
 * later ones, though with other results.
 */
final class History {

    private static final Pattern NAMED_STEP = Pattern.compile("step (\\d+) fails");

    /** The state after a sequence of steps. Replicas with the same sequence share it. */
    static final class State {
        final long number;
        final int depth;
        final @Nullable State parent;
        final @Nullable Step step;
        private final List<State> children = new ArrayList<>();

        private State(long number, @Nullable State parent, @Nullable Step step) {
            this.number = number;
            this.depth = parent == null ? 0 : parent.depth + 1;
            this.parent = parent;
            this.step = step;
        }

        /** This state and those before it, newest first, without the empty one. */
        private Stream<State> line() {
            return Stream.iterate(this, state -> state.parent != null, state -> state.parent);
        }

        Stream<Step> steps() {
            return line().map(state -> state.step);
        }

        boolean has(Step wanted) {
            return steps().anyMatch(wanted::equals);
        }
    }

    /**
     * A caller has seen a state.
     *
     * @param floor how many sightings there were when its request began
     */
    private record Sighting(String what, State state, int floor) {}

    private final Fleet fleet;
    private final Consumer<String> cases;
    private final List<Step> steps = new ArrayList<>();
    private final List<State> states = new ArrayList<>(List.of(new State(0, null, null)));
    private final List<Sighting> sightings = new ArrayList<>();
    private final Set<NodeId> removed = new TreeSet<>();

    History(Fleet fleet, Consumer<String> cases) {
        this.fleet = fleet;
        this.cases = cases;
    }

    Step newStep(boolean isTimer, Step.Stage stage) {
        Step step = new Step(steps.size(), isTimer, stage);
        step.floor = floor();
        steps.add(step);
        return step;
    }

    List<Step> steps() {
        return steps;
    }

    Step step(long number) {
        return steps.get((int) number);
    }

    State state(long number) {
        return states.get((int) number);
    }

    /** The message of a step's failure. It differs between nodes, as real ones may. */
    static String messageOf(Step step, NodeId node) {
        return "step " + step.number + " fails at node " + node;
    }

    /** The step whose {@linkplain #messageOf message} is in a text. */
    Optional<Step> stepIn(String text) {
        Matcher found = NAMED_STEP.matcher(text);
        return found.find() ? Optional.of(step(Long.parseLong(found.group(1)))) : Optional.empty();
    }

    // ---- what replicas do ----

    /** Returns the state after a step that has succeeded in a process of this age. */
    State onSuccess(NodeId node, long bootNanos, State before, Step step) {
        step.succeededAt.add(node);
        if (step.isRejected() && (!mayLose(step) || step.rejectedNanos < bootNanos)) {
            fleet.fail("node " + node + " applies the rejected " + step.explain());
        }
        for (State known : before.children) {
            if (step.equals(known.step)) {
                return known;
            }
        }
        if (before.has(step)) {
            fleet.fail("node " + node + " applies " + step + " twice");
        }
        if (step.isTimer && before.steps().noneMatch(earlier -> step.equals(earlier.timer))) {
            fleet.fail("node " + node + " fires " + step + " without the command that sets it");
        }
        for (State other : before.children) {
            if (!mayLose(step) && !mayLose(other.step)) {
                fleet.fail("node %s applies %s where others have applied %s"
                        .formatted(node, step.explain(), other.step.explain()));
            }
        }
        State after = new State(states.size(), before, step);
        states.add(after);
        before.children.add(after);
        return after;
    }

    /** Notes that a node has loaded a snapshot. */
    void onLoaded(NodeId node, State state) {
        if (state.step != null && !state.step.succeededAt.contains(node)) {
            cases.accept("snapshot of a peer");
            if (steps.stream().anyMatch(step -> skips(node, state, step))) {
                cases.accept("snapshot of a peer, beyond a rejection");
            }
        }
        state.steps().forEach(step -> step.succeededAt.add(node));
    }

    private static boolean skips(NodeId node, State loaded, Step step) {
        return step.isRejected() && !step.failedAt.contains(node) && step.number < loaded.step.number;
    }

    void onRejected(Step step) {
        step.rejectedNanos = Math.min(step.rejectedNanos, fleet.now());
        if (step.failedAt.isEmpty() || !mayLose(step)) {
            fleet.fail("the group rejects " + step.explain());
        }
        cases.accept((step.isTimer ? "timer" : "command") + " rejected");
        cases.accept("rejected for " + step.stage);
        if (step.failsOnce) {
            cases.accept("rejected for failing once");
        }
    }

    // ---- what the operator gives up ----

    /** Called before the removal is requested, since its outcome may stay unknown. */
    void onRemoval(NodeId node) {
        removed.add(node);
    }

    private boolean mayLose(Step step) {
        return step.succeededAt.stream().allMatch(node -> removed.contains(node) || step.overruled.contains(node));
    }

    /** Whether a node has applied what the operator has then rejected, or is no member any more. */
    boolean isLeftOut(NodeId node) {
        return removed.contains(node)
                || steps.stream().anyMatch(step -> step.overruled.contains(node) && step.succeededAt.contains(node));
    }

    // ---- what callers see ----

    /** Marks the beginning of a request, which must see all that callers have seen until now. */
    int floor() {
        return sightings.size();
    }

    void onResult(Step step, State state) {
        if (!step.equals(state.step)) {
            fleet.fail(step + " gets the result of " + state.step);
        }
        sightings.add(new Sighting("the result of " + step, state, step.floor));
    }

    void onFailedResult(Step step, String message) {
        if (!stepIn(message).equals(Optional.of(step))) {
            fleet.fail(step + " is rejected with: " + message);
        }
        if (step.rejection != null) {
            cases.accept("rejection repeated under its key");
            if (!step.rejection.equals(message)) {
                fleet.fail("one key has two answers: " + step.rejection + ", and " + message);
            }
        }
        step.rejection = message;
        onRejected(step);
    }

    void onRead(NodeId node, State state, int floor) {
        sightings.add(new Sighting("a read at node " + node, state, floor));
    }

    /** Whether the timers of a state's commands have fired, but for those that may be rejected. */
    static boolean hasFiredTimers(State state) {
        return state.steps()
                .map(step -> step.timer)
                .allMatch(timer -> timer == null || !timer.failedAt.isEmpty() || state.has(timer));
    }

    /** Checks all that has happened against the state in which the members have ended. */
    void checkEnd(State last) {
        Set<State> kept = Set.copyOf(last.line().toList());
        for (Step step : steps) {
            // A timer is lost with the command that sets it.
            if (!step.isTimer || last.steps().anyMatch(each -> step.equals(each.timer))) {
                checkFate(step, last.has(step));
            }
        }
        int[] seenDepth = new int[sightings.size() + 1];
        for (int i = 0; i < sightings.size(); i++) {
            Sighting sighting = sightings.get(i);
            State state = sighting.state;
            boolean isKept = state.depth == 0 || kept.contains(state);
            if (!isKept) {
                cases.accept("a caller has seen what the operator gave up");
            } else if (state.depth < seenDepth[sighting.floor]) {
                fleet.fail("%s has %d steps, but a caller had seen %d before"
                        .formatted(sighting.what, state.depth, seenDepth[sighting.floor]));
            }
            seenDepth[i + 1] = Math.max(seenDepth[i], isKept ? state.depth : 0);
        }
    }

    private void checkFate(Step step, boolean isKept) {
        if (isKept && (step.isRejected() || step.isRefused)) {
            fleet.fail(step.explain() + " has an effect, but its caller was told otherwise");
        } else if (isKept && !step.failedAt.isEmpty()) {
            cases.accept(step.failedAt.size() == 1 ? "failed at one" : "failed at some");
        } else if (!isKept && !step.succeededAt.isEmpty()) {
            if (!mayLose(step) || step.failedAt.isEmpty()) {
                fleet.fail("the group has lost " + step.explain());
            }
            cases.accept(step.overruled.isEmpty() ? "lost by a removal" : "lost by rejectCommand");
        }
    }
}
