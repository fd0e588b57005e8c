package io.quorate.kv.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * What replicated code has done with an input.
 *
 * @param hasResult false if it has refused the input
 * @param effects what replicas must agree on: replies, events, stored data and charges
 * @param steps the work that it was charged, up to its limit
 */
public record ChargedRun(boolean hasResult, List<Object> effects, long steps) {

    /** What a run may cost without a charge, such as for setting up its state. */
    private static final Cost FREE = new Cost(4 << 20, 250_000_000);

    /** What one step may cost. The dearest operations stay well below it, even instrumented. */
    private static final Cost OF_STEP = new Cost(256, 1_000);

    /**
     * Runs an input on the replicas 0 and 1. They must agree, and the time and memory that they take must be covered by
     * the charged steps. Of two costs the lower counts, since the first run may load classes.
     */
    public static ChargedRun twice(IntFunction<ChargedRun> replica) {
        List<ChargedRun> runs = new ArrayList<>();
        Cost first = Cost.of(() -> runs.add(replica.apply(0)));
        Cost second = Cost.of(() -> runs.add(replica.apply(1)));
        ChargedRun run = runs.get(0);
        if (!run.effects.equals(runs.get(1).effects)) {
            assertThat(runs.get(1).effects).as("the second replica").isEqualTo(run.effects);
        }
        long steps = Math.max(run.steps, runs.get(1).steps);
        if (Math.min(first.bytes(), second.bytes()) > FREE.bytes() + steps * OF_STEP.bytes()
                || Math.min(first.nanos(), second.nanos()) > FREE.nanos() + steps * OF_STEP.nanos()) {
            throw new AssertionError("only " + steps + " steps were charged for " + second);
        }
        return run;
    }
}
