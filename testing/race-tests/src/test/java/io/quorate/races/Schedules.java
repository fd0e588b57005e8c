package io.quorate.races;

import io.quorate.testing.mutant.MutantClassLoader;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a scenario under controlled schedules, which are the same in each build. A scenario creates all its objects
 * itself, keeps nothing in static fields, and does the same in each run of a schedule.
 *
 * <p>Time stands still: {@link System#nanoTime} is constant, and no timed wait, park or join times out, so a lost
 * notification is a deadlock. Fakes must hand over work through locks or volatile fields, as real executors do;
 * otherwise the product seems to have a data race.
 *
 * <p>Lincheck does not see a call of an atomic class through a method reference, such as
 * {@code count::incrementAndGet}. It sees the same call in a lambda.
 */
public final class Schedules {

    private static final int FACTOR = Integer.getInteger("quorate.schedules.factor", 1);

    private Schedules() {}

    /** Code of a scenario. */
    public interface Action {
        void run() throws Exception;
    }

    /**
     * Fails if the scenario throws, hangs, or meets a data race of the product.
     *
     * @param schedules how many to run; more follow while steps are left at which none has switched
     */
    public static void explore(int schedules, Action scenario) {
        boolean isPlanted = scenario.getClass().getClassLoader() instanceof MutantClassLoader;
        Exploration.run(schedules * FACTOR, !isPlanted, () -> run(scenario));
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
