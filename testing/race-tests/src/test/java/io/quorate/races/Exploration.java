package io.quorate.races;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionResultKt;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenarioKt;
import org.jetbrains.kotlinx.lincheck.runner.CompletedInvocationResult;
import org.jetbrains.kotlinx.lincheck.runner.InvocationResult;
import org.jetbrains.kotlinx.lincheck.runner.LambdaRunner;
import org.jetbrains.kotlinx.lincheck.runner.LambdaRunnerKt;
import org.jetbrains.kotlinx.lincheck.runner.ManagedDeadlockInvocationResult;
import org.jetbrains.kotlinx.lincheck.runner.ManagedLivelockInvocationResult;
import org.jetbrains.kotlinx.lincheck.runner.UnexpectedExceptionInvocationResult;
import org.jetbrains.kotlinx.lincheck.strategy.StrategyKt;
import org.jetbrains.kotlinx.lincheck.strategy.managed.ManagedStrategySettings;
import org.jetbrains.kotlinx.lincheck.util.ExceptionResult;
import org.jetbrains.lincheck.NoExceptionVerifier;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuarantee;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;
import sun.nio.ch.lincheck.Injections;

/** Runs one scenario in many schedules, and tells a race from other failures. */
final class Exploration {

    /** Only for a thread that blocks where Lincheck cannot see it. It detects deadlocks itself. */
    private static final long RUN_MILLIS_MAX = TimeUnit.MINUTES.toMillis(10);

    /** A loop with more rounds counts as spinning: its thread waits for all others. */
    private static final int LOOP_ROUNDS_PER_TURN = 2_000;

    private static final int LOOP_ROUNDS_MAX = 100_000;
    private static final int RECURSION_DEPTH_MAX = 100;

    /** A scenario that fails in this many schedules, and passes in none, is simply wrong. */
    private static final int FAILURES_MAX = 20;

    /** The factor by which untried steps may raise the number of a scenario's schedules. */
    private static final int EXTENSION_MAX = 3;

    /** Lincheck knows the other operations of the atomic classes. */
    private static final ManagedStrategyGuarantee ATOMIC_UPDATES = ManagedStrategyGuaranteeKt.forClasses(
                    (String type) -> type.startsWith("java.util.concurrent.atomic.Atomic"))
            .methods("updateAndGet", "getAndUpdate", "accumulateAndGet", "getAndAccumulate")
            .treatAsAtomic();

    private Exploration() {}

    /**
     * @param isTraced whether a failure lists the steps that led to it, which takes seconds
     * @throws RaceFound if it finds one
     * @throws IllegalStateException if the scenario fails for another reason
     */
    static void run(int schedules, boolean isTraced, Runnable scenario) {
        LincheckInstrumentation.INSTANCE.ensureClassHierarchyIsTransformed(scenario.getClass());
        Injections.enableThreadLocalEventTracking();
        LambdaRunner<?> runner = LambdaRunnerKt.LambdaRunner(RUN_MILLIS_MAX, scenario);
        try (ControlledThreads threads = new ControlledThreads(runner, settings())) {
            runner.initializeStrategy(threads);
            explore(schedules, isTraced, threads);
        } finally {
            Injections.disableThreadLocalEventTracking();
        }
    }

    private static ManagedStrategySettings settings() {
        return new ManagedStrategySettings(
                RUN_MILLIS_MAX,
                LOOP_ROUNDS_PER_TURN,
                LOOP_ROUNDS_MAX,
                RECURSION_DEPTH_MAX,
                /* checkObstructionFreedom= */ false,
                /* analyzeStdLib= */ true,
                /* awaitLoopsAnalysisEnabled= */ false,
                List.of(ATOMIC_UPDATES));
    }

    private static void explore(int schedules, boolean isTraced, ControlledThreads threads) {
        RaceFound found = null;
        boolean hasPassed = false;
        int end = schedules * EXTENSION_MAX;
        for (int i = 0; i < end && (hasPassed || i < FAILURES_MAX); i++) {
            threads.advance();
            InvocationResult result = threads.runInvocation();
            if (threads.dataRace() != null) {
                throw new RaceFound(i, threads.dataRace(), "");
            }
            Throwable failure = threads.uncaught() == null ? failureOf(result) : threads.uncaught();
            if (failure == null) {
                hasPassed = true;
            } else if (found == null) {
                requireOfScenario(failure);
                found = new RaceFound(i, failure, isTraced ? traceOf(result, threads) : "");
            }
            if (hasPassed && found != null) {
                throw found;
            }
            if (threads.hasTriedAll()) {
                end = schedules;
            }
        }
        if (found != null) {
            throw new IllegalStateException("it is no race: each schedule fails", found);
        }
    }

    /** Null if the run has passed. */
    private static Throwable failureOf(InvocationResult result) {
        if (result instanceof CompletedInvocationResult completed) {
            Object outcome = ExecutionResultKt.getParallelResults(completed.getResults())
                    .get(0)
                    .get(0);
            return outcome instanceof ExceptionResult thrown ? thrown.getThrowable() : null;
        }
        if (result instanceof ManagedDeadlockInvocationResult || result instanceof ManagedLivelockInvocationResult) {
            return new AssertionError("the threads hang");
        }
        throw new IllegalStateException(
                "Lincheck has failed: " + result,
                result instanceof UnexpectedExceptionInvocationResult failed ? failed.getException() : null);
    }

    /** Refuses a failure that comes from the JVM or from Lincheck. */
    private static void requireOfScenario(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof LinkageError
                    || cause instanceof VirtualMachineError
                    || (cause instanceof RuntimeException && isFromLincheck(cause))) {
                throw new IllegalStateException("the scenario cannot run", failure);
            }
        }
    }

    private static boolean isFromLincheck(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(Injections.class.getName()));
    }

    /** Has Lincheck repeat the last run, and list its steps. */
    private static String traceOf(InvocationResult result, ControlledThreads threads) {
        try {
            return Objects.toString(
                    StrategyKt.verify(threads, ExecutionScenarioKt.emptyScenario(), result, new NoExceptionVerifier()),
                    "");
        } catch (OutOfMemoryError tooLong) {
            return "The list of its steps does not fit into memory.";
        }
    }
}
