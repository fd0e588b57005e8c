package io.quorate.races;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionResultKt;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenarioKt;
import org.jetbrains.kotlinx.lincheck.runner.InvocationResult;
import org.jetbrains.kotlinx.lincheck.runner.LambdaRunner;
import org.jetbrains.kotlinx.lincheck.runner.LambdaRunnerKt;
import org.jetbrains.kotlinx.lincheck.strategy.IncorrectResultsFailure;
import org.jetbrains.kotlinx.lincheck.strategy.LincheckFailure;
import org.jetbrains.kotlinx.lincheck.strategy.ManagedDeadlockFailure;
import org.jetbrains.kotlinx.lincheck.strategy.ManagedLivelockFailure;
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

    private static final int LOOP_ROUNDS_PER_TURN = 100;
    private static final int LOOP_ROUNDS_MAX = 10_000;
    private static final int RECURSION_DEPTH_MAX = 100;

    /** A scenario that fails in this many schedules, and passes in none, is simply wrong. */
    private static final int FAILURES_MAX = 30;

    /** Lincheck knows the other operations of the atomic classes. */
    private static final ManagedStrategyGuarantee ATOMIC_UPDATES =
            ManagedStrategyGuaranteeKt.forClasses(
                            (String type) -> type.startsWith("java.util.concurrent.atomic.Atomic"))
                    .methods("updateAndGet", "getAndUpdate", "accumulateAndGet", "getAndAccumulate")
                    .treatAsAtomic();

    private Exploration() {}

    /**
     * @throws RaceFound if it finds one
     * @throws IllegalStateException if the scenario fails for another reason
     */
    static void run(int schedules, Runnable scenario) {
        LincheckInstrumentation.INSTANCE.ensureClassHierarchyIsTransformed(scenario.getClass());
        Injections.enableThreadLocalEventTracking();
        LambdaRunner<?> runner = LambdaRunnerKt.LambdaRunner(RUN_MILLIS_MAX, scenario);
        try (ControlledThreads threads = new ControlledThreads(runner, settings())) {
            runner.initializeStrategy(threads);
            explore(schedules, threads);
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

    private static void explore(int schedules, ControlledThreads threads) {
        RaceFound found = null;
        boolean hasPassed = false;
        for (int i = 0; i < schedules && (hasPassed || i < FAILURES_MAX); i++) {
            threads.select(i);
            InvocationResult result = threads.runInvocation();
            if (threads.dataRace() != null) {
                throw new RaceFound(i, threads.dataRace().getMessage(), threads.dataRace());
            }
            RaceFound failure = failureOf(i, result, threads);
            found = found == null ? failure : found;
            hasPassed |= failure == null;
            if (hasPassed && found != null) {
                throw found;
            }
        }
        if (found != null) {
            throw new IllegalStateException("it is no race: each schedule fails", found);
        }
    }

    /** Null if the run has passed. Otherwise Lincheck repeats it, for a trace. */
    private static RaceFound failureOf(
            int schedule, InvocationResult result, ControlledThreads threads) {
        if (threads.uncaught() != null) {
            return thrown(schedule, "a thread has failed", threads.uncaught());
        }
        LincheckFailure failure =
                StrategyKt.verify(
                        threads,
                        ExecutionScenarioKt.emptyScenario(),
                        result,
                        new NoExceptionVerifier());
        if (failure == null) {
            return null;
        }
        if (failure instanceof ManagedDeadlockFailure
                || failure instanceof ManagedLivelockFailure) {
            return new RaceFound(schedule, failure, null);
        }
        if (failure instanceof IncorrectResultsFailure
                && ExecutionResultKt.getParallelResults(failure.getResults()).get(0).get(0)
                        instanceof ExceptionResult exception) {
            return thrown(schedule, failure, exception.getThrowable());
        }
        throw new IllegalStateException("Lincheck has failed: " + failure);
    }

    private static RaceFound thrown(int schedule, Object finding, Throwable thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof LinkageError || cause instanceof VirtualMachineError) {
                throw new IllegalStateException("the scenario cannot run", thrown);
            }
        }
        return new RaceFound(schedule, finding, thrown);
    }
}
