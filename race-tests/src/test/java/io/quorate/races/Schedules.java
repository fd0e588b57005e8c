package io.quorate.races;

import java.util.ArrayList;
import java.util.List;
import org.jetbrains.lincheck.Lincheck;

/**
 * Runs a scenario under the schedules that Lincheck chooses. A scenario creates all its objects
 * itself, and does the same in each run of a schedule.
 */
public final class Schedules {

    private static final int FACTOR = Integer.getInteger("quorate.schedules.factor", 1);

    private Schedules() {}

    /** Code of a scenario. */
    public interface Action {
        void run() throws Exception;
    }

    /**
     * Fails if the scenario throws or deadlocks in one of the schedules.
     *
     * @param scenario a lambda; Lincheck does not instrument the target of a method reference
     */
    public static void explore(int schedules, Action scenario) {
        Lincheck.runConcurrentTest(schedules * FACTOR, () -> run(scenario));
    }

    /** Runs each action on a thread of its own, waits for all, and throws what one has thrown. */
    public static void concurrently(Action... actions) throws InterruptedException {
        Throwable[] failures = new Throwable[actions.length];
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < actions.length; i++) {
            int index = i;
            threads.add(new Thread(() -> failures[index] = failureOf(actions[index])));
        }
        for (Thread thread : threads) {
            thread.start();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        for (Throwable failure : failures) {
            if (failure != null) {
                throw new AssertionError(failure);
            }
        }
    }

    /** An assertion that adds few steps to a schedule, unlike those of AssertJ. */
    public static void check(boolean holds, String rule) {
        if (!holds) {
            throw new AssertionError(rule);
        }
    }

    private static Throwable failureOf(Action action) {
        try {
            action.run();
            return null;
        } catch (Exception | AssertionError failure) {
            return failure;
        }
    }

    private static void run(Action action) {
        try {
            action.run();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
