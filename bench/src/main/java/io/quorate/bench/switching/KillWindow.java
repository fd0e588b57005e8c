package io.quorate.bench.switching;

import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * The time from the request for a change in which a kill falls. A fixed one would, on a slow
 * machine, end before the old engine is sealed. This one adapts until about half of the kills come
 * before the answer.
 */
record KillWindow(long nanos) {

    private static final long NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);

    /** The window after a kill in this phase. */
    KillWindow after(ChangeSample.Phase phase) {
        double factor =
                switch (phase) {
                    case UNANSWERED -> 1.5;
                    case COMPLETING -> 1 / 1.5;
                    case OVER -> 0.5;
                };
        return new KillWindow(Math.max(NANOS_MIN, Math.round(nanos * factor)));
    }

    /** A random moment in it. */
    long draw(Random random) {
        return Math.round(random.nextDouble() * nanos);
    }
}
