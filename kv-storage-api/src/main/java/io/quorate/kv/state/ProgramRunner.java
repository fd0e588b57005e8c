package io.quorate.kv.state;

import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.Work;
import java.util.Objects;

/** Applies the commands that call a program or wake it up. Runs on the applying thread. */
final class ProgramRunner {

    /** The delay before a program's scheduled wake-up is retried after it has failed. */
    private static final long WAKE_RETRY_MILLIS = 1_000;

    private final ProgramVersions versions;
    private final RunFactory runs;
    private final Transactions transactions;
    private final ExpiredKeys expiredKeys;
    private final WakeTimes wakeTimes;
    private final ProgramEvents events;
    private volatile long runningVersion;

    ProgramRunner(
            ProgramVersions versions,
            RunFactory runs,
            Transactions transactions,
            ExpiredKeys expiredKeys,
            WakeTimes wakeTimes,
            ProgramEvents events) {
        this.versions = versions;
        this.runs = runs;
        this.transactions = transactions;
        this.expiredKeys = expiredKeys;
        this.wakeTimes = wakeTimes;
        this.events = events;
    }

    KvOutcome run(long version, KvCommand.Run command, long growthBytesMax, long groupMillis, Changes changes) {
        KvCommand.Run run = LimitedCall.callIn(command).orElse(null);
        if (run == null) {
            return new KvOutcome.Rejected(new KvError.Invalid("the command names no program"));
        }
        ProgramUse last = versions.used().get(run.program().name());
        if (last != null && last.program().version() > run.program().version()) {
            return new KvOutcome.Rejected(
                    new KvError.Invalid("a newer version of the program is in use; call it again"));
        }
        boolean wakes = command.program().equals(LimitedCall.WAKE_UP);
        if (wakes && wakeTimes.of(run.program().name()) > groupMillis) {
            return new KvOutcome.Done(version);
        }
        versions.record(new ProgramUse(run.program(), run.members()), changes);
        if (command.program().equals(LimitedCall.ID)) {
            versions.record(new ProgramUse(LimitedCall.ID, run.members()), changes);
        }
        Draft draft = transactions.draft(changes, Draft.Mode.COMMAND);
        if (!command.program().equals(run.program())) {
            draft.charges().work().allow(Work.CALL_STEPS_MAX);
            draft.limitChanges(LimitedCall.changedBytesMax(command));
        }
        KvProgram program = Objects.requireNonNull(versions.available().all().get(run.program()));
        ProgramRun context = runs.ofCommand(program, draft, version, groupMillis, run.limits());
        runningVersion = version;
        KvOutcome outcome = wakes
                ? wake(context, changes)
                : BoundedCall.checked(context.outcome(run.arguments()), draft, growthBytesMax);
        finish(context, outcome, changes);
        runningVersion = 0;
        return outcome;
    }

    /** See {@link ProgramState#runningCall}. Any thread may call this. */
    long runningVersion() {
        return runningVersion;
    }

    private KvOutcome wake(ProgramRun context, Changes changes) {
        KvOutcome outcome = context.perform(context.program()::wake);
        boolean failed = outcome instanceof KvOutcome.Rejected;
        wakeTimes.set(
                context.program().name(), failed ? context.timeMillis() + WAKE_RETRY_MILLIS : Keyspace.NEVER, changes);
        return failed ? outcome : new KvOutcome.Done(context.version());
    }

    /**
     * Adds the writes, the events and the wake time of a program call to {@code changes}, unless the call has failed.
     */
    private void finish(ProgramRun context, KvOutcome outcome, Changes changes) {
        Draft draft = context.draft();
        if (outcome instanceof KvOutcome.Rejected) {
            draft.discard();
        }
        if (draft.wasDiscarded()) {
            context.work().allow(Long.MAX_VALUE);
            ExpiredKeys.deleteAgain(draft, context.clock());
        }
        String name = context.program().name();
        expiredKeys.announce(context.version(), draft, context.timeMillis(), changes);
        events.addRows(name, draft);
        events.addAttachments(context, changes);
        events.add(name, context.version(), draft.events(), changes);
        events.addKeys(context.version(), draft);
        wakeTimes.set(name, Math.min(wakeTimes.of(name), draft.wakeMillis()), changes);
        transactions.write(context.version(), draft, changes);
    }
}
