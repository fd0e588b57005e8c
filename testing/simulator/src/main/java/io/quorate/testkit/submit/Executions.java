package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The results and states that the application's state machines produced by executing commands in one world (one
 * simulated run). The first execution of a step is the reference for all later ones, on other replicas and after
 * restarts.
 */
final class Executions {

    /** The request number of commands that came through {@code propose} instead of {@code submit}. */
    static final int PROPOSED = 0;

    /** A timer with a longer delay is taken to mean never. */
    static final Duration TIMER_MAX = Duration.ofDays(10 * 366);

    /**
     * A place in the order of executions.
     *
     * @param timer 0 for a command; the timers that share a position count from 1
     */
    record Step(long position, int timer) implements Comparable<Step> {
        /** A step after all executions at a position. */
        static Step after(long position) {
            return new Step(position, Integer.MAX_VALUE);
        }

        @Override
        public int compareTo(Step other) {
            return position == other.position
                    ? Integer.compare(timer, other.timer)
                    : Long.compare(position, other.position);
        }
    }

    /** What a state machine has executed. */
    sealed interface Cause {
        record Command(Bytes numbered) implements Cause {}

        record Timer(String name) implements Cause {}
    }

    /**
     * One execution by a state machine.
     *
     * @param clockRead where the state machine has read a clock since its previous batch
     */
    record Execution(
            Step step,
            Cause cause,
            Bytes result,
            Supplier<String> shownResult,
            List<TimerChange> timers,
            Optional<String> clockRead) {

        long position() {
            return step.position;
        }
    }

    private final Commands commands;
    private final Consumer<String> violations;
    private final NavigableMap<Step, Execution> firsts = new TreeMap<>();
    private final Map<Step, StateFields> states = new HashMap<>();
    private final Map<Integer, Execution> byRequest = new HashMap<>();
    private final Set<Integer> refused = new HashSet<>();

    /** For each request that must keep its order, the highest applied request of its client. */
    private final Map<Integer, AtomicInteger> ordered = new HashMap<>();

    private Duration longestTimer = Duration.ZERO;

    Executions(Commands commands, Consumer<String> violations) {
        this.commands = commands;
        this.violations = violations;
    }

    /** @param state the state after the execution; null unless it was the last of its batch */
    void add(Execution execution, @Nullable StateFields state) {
        Execution first = firsts.putIfAbsent(execution.step, execution);
        StateFields firstState = state == null ? null : states.putIfAbsent(execution.step, state);
        if (first == null) {
            addFirst(execution);
            return;
        }
        difference(first, execution)
                .or(() -> state == null || firstState == null ? Optional.empty() : firstState.differenceTo(state))
                .ifPresent(text -> violations.accept(explain(first, execution, text)));
    }

    private void addFirst(Execution execution) {
        for (TimerChange change : execution.timers) {
            if (change.delay().compareTo(longestTimer) > 0 && change.delay().compareTo(TIMER_MAX) <= 0) {
                longestTimer = change.delay();
            }
        }
        if (execution.cause instanceof Cause.Command command && Commands.requestOf(command.numbered) != PROPOSED) {
            int request = Commands.requestOf(command.numbered);
            Execution earlier = byRequest.putIfAbsent(request, execution);
            if (earlier != null) {
                violations.accept("request "
                        + request
                        + " is applied twice, at positions "
                        + earlier.position()
                        + " and "
                        + execution.position());
            }
            checkNotRefused(request);
            checkOrder(request);
        }
    }

    /** Requires a request to be applied before the later ones with the same {@code highest}, or never. */
    void requireOrder(int request, AtomicInteger highest) {
        ordered.put(request, highest);
    }

    private void checkOrder(int request) {
        AtomicInteger highest = ordered.get(request);
        if (highest != null && highest.accumulateAndGet(request, Math::max) > request) {
            violations.accept("request " + request + " is applied after its client's later request " + highest);
        }
    }

    private Optional<String> difference(Execution first, Execution later) {
        if (!first.cause.equals(later.cause)) {
            return Optional.of("another replica executes " + show(later.cause) + " instead");
        }
        if (!first.result.equals(later.result)) {
            String expected = first.shownResult.get();
            String actual = later.shownResult.get();
            return Optional.of(
                    actual.equals(expected)
                            ? "the result " + actual + " is encoded as " + later.result + " instead of " + first.result
                            : "the result is " + actual + " instead of " + expected);
        }
        return Set.copyOf(first.timers).equals(Set.copyOf(later.timers))
                ? Optional.empty()
                : Optional.of("the timers are " + later.timers + " instead of " + first.timers);
    }

    private String explain(Execution first, Execution later, String difference) {
        return "the state machine is not deterministic: after "
                + show(first.cause)
                + " at position "
                + first.position()
                + ", "
                + difference
                + later.clockRead
                        .or(first::clockRead)
                        .map(place -> "; it has read a clock at " + place)
                        .orElse("");
    }

    private String show(Cause cause) {
        return cause instanceof Cause.Command command
                ? "the command " + commands.show(Commands.withoutNumber(command.numbered))
                : "the timer '" + ((Cause.Timer) cause).name + "'";
    }

    /** The first execution after a step. */
    Optional<Execution> after(Step step) {
        return Optional.ofNullable(firsts.higherEntry(step)).map(Map.Entry::getValue);
    }

    /** The longest delay of any timer so far, up to {@link #TIMER_MAX}. */
    Duration longestTimer() {
        return longestTimer;
    }

    /** Checks the result that a client has received, and returns the position of its command. */
    long onResult(int request, Bytes result) {
        Execution execution = byRequest.get(request);
        if (execution == null || !execution.result.equals(result)) {
            violations.accept("request " + request + " has a result that its command did not have");
        }
        return execution == null ? 0 : execution.position();
    }

    /** Records that a client has received an error which guarantees that its command never takes effect. */
    void onRefused(int request) {
        refused.add(request);
        checkNotRefused(request);
    }

    private void checkNotRefused(int request) {
        if (refused.contains(request) && byRequest.containsKey(request)) {
            violations.accept("request " + request + " was refused, but is applied");
        }
    }
}
