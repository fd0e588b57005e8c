package io.quorate.bench.switching;

import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * How long after the request for an engine change a node may be killed. On a slow machine, a fixed window would end
 * before the change has stopped the old engine. So the window adapts until about half of the kills come before the
 * response to the request.
 */
record KillWindow(long nanos) {

    private static final long NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);

    /**
     * The window for the next engine change, given the phase of the change in which the last kill fell: longer if the
     * request was still unanswered, otherwise shorter.
     */
    KillWindow after(ChangeSample.Phase phase) {
        double factor = switch (phase) {
            case UNANSWERED -> 1.5;
            case COMPLETING -> 1 / 1.5;
            case OVER -> 0.5;
        };
        return new KillWindow(Math.max(NANOS_MIN, Math.round(nanos * factor)));
    }

    /** Draws a time within the window, in nanoseconds after the request. */
    long draw(Random random) {
        return Math.round(random.nextDouble() * nanos);
    }
}
