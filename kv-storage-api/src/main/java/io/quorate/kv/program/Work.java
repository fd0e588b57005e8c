package io.quorate.kv.program;

import io.quorate.kv.KvError;
import io.quorate.kv.KvException;

/**
 * Counts the work of one run of a program, and stops the run at a limit. Work is counted in steps instead of time, so
 * that all replicas stop at the same point. A step is about the cost of handling one byte.
 *
 * <p>Every use of a {@link Keyspace} is counted automatically. A program must count its own long computations by
 * calling {@link #charge}.
 */
public final class Work {

    /**
     * The step limit with which a program call begins, if it is a {@code LimitedCall}. Other calls and read-only
     * queries begin without a limit.
     */
    public static final long CALL_STEPS_MAX = 1L << 29;

    private long steps;
    private long stepsMax = Long.MAX_VALUE;

    /** Creates a step counter that starts at 0 and has no limit. */
    public Work() {}

    /** The steps that were charged so far. */
    public long steps() {
        return steps;
    }

    /**
     * Adds steps to the count.
     *
     * @throws KvException if the run exceeds its limit
     */
    public void charge(long more) {
        steps = plus(more);
        if (isExhausted()) {
            throw new KvException(
                    new KvError.Invalid("the call needs too much work at once, and changed nothing; split it"
                            + " into calls that read and write fewer keys"));
        }
    }

    /** Replaces the limit: the run may take this many more steps. */
    public void allow(long more) {
        stepsMax = plus(more);
    }

    public boolean isLimited() {
        return stepsMax != Long.MAX_VALUE;
    }

    /** Whether the run has exceeded its limit. */
    public boolean isExhausted() {
        return steps > stepsMax;
    }

    private long plus(long more) {
        if (more < 0) {
            throw new IllegalArgumentException(more + " is not a number of steps");
        }
        return steps + Math.min(more, Long.MAX_VALUE - steps);
    }
}
