package io.quorate.races;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * The choices of one run. The threads have random priorities, and the highest that can run does, until it is demoted
 * below all others. Most schedules demote once, at the first step that no earlier one has tried. The rest demote at a
 * few random steps, as probabilistic concurrency testing (PCT) does.
 */
final class Schedule {

    /** A thread before an access, and the threads that could run instead, but for thread 0. */
    private record Step(int thread, int site, boolean isRepeat, List<Integer> others) {}

    private static final int RANDOM_EVERY = 4;

    private final int number;
    private final Set<Step> tried;
    private final int stepsExpected;
    private final boolean isRandom;
    private final SplittableRandom random;
    private final List<Integer> priorities = new ArrayList<>();
    private final Set<Step> seen = new HashSet<>();
    private Step untried;
    private int lowest;
    private int steps;

    private Schedule(int number, Set<Step> tried, int stepsExpected, boolean isRandom) {
        this.number = number;
        this.tried = tried;
        this.stepsExpected = stepsExpected;
        this.isRandom = isRandom;
        this.random = new SplittableRandom(number);
    }

    static Schedule first() {
        return new Schedule(0, new HashSet<>(), 0, false);
    }

    /** The schedule that follows this one, after its run. */
    Schedule next() {
        if (untried != null) {
            tried.add(untried);
        }
        return new Schedule(
                number + 1, tried, (stepsExpected + steps + 1) / 2, hasTriedAll() || (number + 1) % RANDOM_EVERY == 0);
    }

    /** Whether the run has looked for a step that no schedule has tried, and met none. */
    boolean hasTriedAll() {
        return !isRandom && untried == null && steps > 0;
    }

    /** The same choices, for a run from the start. */
    Schedule again() {
        return new Schedule(number, tried, stepsExpected, isRandom);
    }

    /** Counts a step of {@code thread}, and returns whether one of the others goes first. */
    boolean yields(int thread, int site, List<Integer> others) {
        steps++;
        int rival = priorityOf(highest(others));
        if (priorityOf(thread) > rival && demotesAt(thread, site, others)) {
            demote(thread);
        }
        return priorityOf(thread) < rival;
    }

    private boolean demotesAt(int thread, int site, List<Integer> others) {
        if (isRandom) {
            int demotions = 2 + number % 2;
            return random.nextInt(stepsExpected + demotions + 1) < demotions;
        }
        if (untried != null) {
            return false;
        }
        boolean isRepeat = !seen.add(new Step(thread, site, false, List.of()));
        Step step = new Step(
                thread,
                site,
                isRepeat,
                others.stream().filter(other -> other > 0).toList());
        untried = tried.contains(step) ? null : step;
        return untried != null;
    }

    int highest(List<Integer> threads) {
        int highest = threads.get(0);
        for (int thread : threads) {
            if (priorityOf(thread) > priorityOf(highest)) {
                highest = thread;
            }
        }
        return highest;
    }

    void demote(int thread) {
        priorities.set(thread, --lowest);
    }

    private int priorityOf(int thread) {
        while (priorities.size() <= thread) {
            priorities.add(random.nextInt(Integer.MAX_VALUE));
        }
        return priorities.get(thread);
    }
}
