package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The results and states that the application's state machines produced by executing commands in
 * one world (one simulated run). The first execution of a position is the reference for all later
 * ones, on other replicas and after restarts.
 */
final class Executions {

    /**
     * The request number of commands that came through {@code propose} instead of {@code submit}.
     */
    static final int PROPOSED = 0;

    /**
     * One execution of a command by a state machine.
     *
     * @param state the state after the command; null unless the command was the last of its batch
     */
    record Execution(long position, Bytes result, @Nullable StateFields state) {}

    private final Consumer<String> violations;
    private final Map<Long, Execution> byPosition = new HashMap<>();
    private final Map<Integer, Execution> byRequest = new HashMap<>();
    private final Set<Integer> refused = new HashSet<>();

    Executions(Consumer<String> violations) {
        this.violations = violations;
    }

    void add(int request, Execution execution) {
        Execution first = byPosition.putIfAbsent(execution.position, execution);
        if (first != null) {
            compare(first, execution);
            if (first.state == null) {
                byPosition.put(execution.position, execution);
            }
        } else if (request != PROPOSED) {
            Execution earlier = byRequest.putIfAbsent(request, execution);
            if (earlier != null) {
                violations.accept(
                        "request "
                                + request
                                + " is applied twice, at positions "
                                + earlier.position
                                + " and "
                                + execution.position);
            }
            checkNotRefused(request);
        }
    }

    private void compare(Execution first, Execution later) {
        Optional<String> difference =
                first.state == null || later.state == null
                        ? Optional.empty()
                        : first.state.differenceTo(later.state);
        if (difference.isEmpty() && !first.result.equals(later.result)) {
            difference =
                    Optional.of("the result is " + later.result + " instead of " + first.result);
        }
        difference.ifPresent(
                text ->
                        violations.accept(
                                "the state machine is not deterministic: after the same commands up to position "
                                        + first.position
                                        + ", "
                                        + text));
    }

    /** Checks the result that a client has received, and returns the position of its command. */
    long onResult(int request, Bytes result) {
        Execution execution = byRequest.get(request);
        if (execution == null || !execution.result.equals(result)) {
            violations.accept("request " + request + " has a result that its command did not have");
        }
        return execution == null ? 0 : execution.position;
    }

    /**
     * Records that a client has received an error which guarantees that its command never takes
     * effect.
     */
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
