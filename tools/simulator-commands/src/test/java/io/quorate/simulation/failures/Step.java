package io.quorate.simulation.failures;

import io.quorate.api.NodeId;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A command or a timer: where its code fails, and what has become of it. Its number is the command, or the timer's
 * name.
 */
final class Step {

    /** The part of the application's code that fails. A timer has no codecs. */
    enum Stage {
        START,
        HALFWAY,
        STORE,
        DECODE,
        ENCODE
    }

    final long number;
    final boolean isTimer;
    final Stage stage;

    /** The timer that this command sets. */
    @Nullable
    Step timer;

    /** The nodes at which it fails now, with the code that they have. */
    final Set<NodeId> failing = new TreeSet<>();

    /** Whether it fails only the first time at each node. */
    boolean failsOnce;

    final Set<NodeId> failedAt = new TreeSet<>();

    /** The nodes that have applied it, or have loaded a state with it. */
    final Set<NodeId> succeededAt = new TreeSet<>();

    /** The nodes whose successes the operator has given up with {@code rejectCommand}. */
    final Set<NodeId> overruled = new TreeSet<>();

    /** The {@link History#floor} when it was first submitted. */
    int floor;

    /** What its callers are told, once it is rejected. */
    @Nullable
    String rejection;

    /** When a caller or a replica first said that it is rejected. */
    long rejectedNanos = Long.MAX_VALUE;

    boolean isRefused;

    Step(long number, boolean isTimer, Stage stage) {
        this.number = number;
        this.isTimer = isTimer;
        this.stage = stage;
    }

    boolean isSound() {
        return failing.isEmpty() && failedAt.isEmpty();
    }

    boolean isRejected() {
        return rejectedNanos != Long.MAX_VALUE;
    }

    @Override
    public String toString() {
        return (isTimer ? "timer " : "command ") + number;
    }

    String explain() {
        return "%s (%s%s; failed at %s, succeeded at %s)"
                .formatted(this, stage, failsOnce ? ", once" : "", failedAt, succeededAt);
    }
}
