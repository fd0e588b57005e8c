package io.quorate.races;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One schedule, as probabilistic concurrency testing (PCT) chooses it: the threads have random
 * priorities, the highest that can run does, and at a few random steps it becomes the lowest.
 */
final class Priorities {

    private static final int DEMOTIONS_MAX = 3;

    private final SplittableRandom random;
    private final int demotions;
    private final int stepsExpected;
    private final List<Integer> byThread = new ArrayList<>();
    private int lowest;
    private int steps;

    Priorities(int schedule, int stepsExpected) {
        this.random = new SplittableRandom(schedule);
        this.demotions = 1 + schedule % DEMOTIONS_MAX;
        this.stepsExpected = stepsExpected;
    }

    /** Counts a step of {@code thread}, and returns whether one of the others goes first. */
    boolean yields(int thread, List<Integer> others) {
        steps++;
        int rival = of(highest(others));
        if (of(thread) > rival && random.nextInt(stepsExpected + demotions + 1) < demotions) {
            demote(thread);
        }
        return of(thread) < rival;
    }

    int highest(List<Integer> threads) {
        int highest = threads.get(0);
        for (int thread : threads) {
            if (of(thread) > of(highest)) {
                highest = thread;
            }
        }
        return highest;
    }

    void demote(int thread) {
        byThread.set(thread, --lowest);
    }

    int steps() {
        return steps;
    }

    private int of(int thread) {
        while (byThread.size() <= thread) {
            byThread.add(random.nextInt(Integer.MAX_VALUE));
        }
        return byThread.get(thread);
    }
}
