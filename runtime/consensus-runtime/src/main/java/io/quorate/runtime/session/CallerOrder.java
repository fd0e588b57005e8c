package io.quorate.runtime.session;

import io.quorate.support.session.CallerFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Refuses the ordered commands of a remote caller that follow one which has not run. The group would refuse them too,
 * but only after they had taken their turns, and the caller could not be sure that they will never run. Thread-safe.
 *
 * <p>It knows a session only while that has commands here. So it never refuses the retry of a caller who has waited for
 * all its answers, wherever the earlier commands have run.
 */
final class CallerOrder {

    /** The commands of one session that are here. Guarded by the owner. */
    private static final class Commands {
        int count;

        /** The highest number that may run, as far as this replica can tell. */
        long last;

        long acknowledged;
    }

    private final Map<Long, Commands> bySession = new HashMap<>();

    /** Starts an attempt, or throws if the command before it is missing. */
    CompletionStage<CallerAttempts.Applied> pass(
            long session, CallerCommand call, Supplier<CompletionStage<CallerAttempts.Applied>> attempt) {
        enter(session, call);
        CompletionStage<CallerAttempts.Applied> started;
        try {
            started = attempt.get();
        } catch (RuntimeException | Error e) {
            started = CompletableFuture.failedFuture(e);
        }
        return started.whenComplete((applied, failure) -> leave(session, call, failure == null && !applied.isPutOff()));
    }

    /** Whether a command acknowledges more than those of its session that are here. */
    synchronized boolean acknowledgesMore(long session, CallerCommand call) {
        Commands commands = bySession.get(session);
        return call.acknowledged() > (commands == null ? 0 : commands.acknowledged);
    }

    private synchronized void enter(long session, CallerCommand call) {
        check(session, call);
        Commands commands = bySession.computeIfAbsent(session, _ -> new Commands());
        commands.count++;
        commands.acknowledged = Math.max(commands.acknowledged, call.acknowledged());
        commands.last = Math.max(commands.last, call.sequence());
    }

    /** Throws if the command before this one is missing, which may show while it waits its turn. */
    synchronized void check(long session, CallerCommand call) {
        Commands commands = bySession.get(session);
        if (call.isOrdered()
                && commands != null
                && call.sequence() - 1 > Math.max(commands.last, call.acknowledged())) {
            throw CallerFailure.refused(CallerFailure.Code.OUT_OF_ORDER, "the command before this one is missing");
        }
    }

    private synchronized void leave(long session, CallerCommand call, boolean hasRun) {
        Commands commands = bySession.get(session);
        if (commands == null || --commands.count == 0) {
            bySession.remove(session);
        } else if (!hasRun) {
            commands.last = Math.min(commands.last, call.sequence() - 1);
        }
    }
}
