package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.Mutation;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.Growth;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.Work;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Finds out what a command would do to the size of the state, by trying it on a view of that state. It changes nothing,
 * so its result is only a forecast: other commands may be applied first.
 */
final class CommandTrial implements KvCommand.Action.Handler<SpaceForecast> {

    /** The most that a call of {@link Growth#SLIGHT} or {@link Growth#PREPARES} may add. */
    private static final long SLIGHT_BYTES_MAX = 64 << 10;

    private final StateView state;
    private final Programs programs;
    private final long timeMillis;
    private final RunFactory runs = new RunFactory();
    private long clearedKeys;
    private long clearedBytes;

    CommandTrial(StateView state, Programs programs, TimeOffset offset, long commandMillis) {
        this.state = state;
        this.programs = programs;
        this.timeMillis = Math.max(commandMillis, state.meta().common().nowMillis());
        runs.setTimeOffset(offset.millis());
        runs.setRestoredVersion(state.meta().common().numbering().restoredVersion());
    }

    @Override
    public SpaceForecast onWrite(KvCommand.Write write) {
        KvOperation operation = write.operation();
        String family = operation.columnFamily();
        if (operation instanceof KvOperation.Delete delete) {
            return freesIf(hasKey(family, delete.key()));
        }
        return operation instanceof KvOperation.DropColumnFamily
                ? freesIf(exists(family) && !family.equals(KvStore.DEFAULT_COLUMN_FAMILY))
                : SpaceForecast.of(SpaceEffect.ADDS);
    }

    @Override
    public SpaceForecast onCommit(KvCommand.Commit commit) {
        boolean frees = false;
        for (Mutation mutation : commit.transaction().mutations()) {
            if (mutation instanceof Mutation.DeleteRange delete) {
                count(delete.range());
            } else if (mutation instanceof Mutation.Delete) {
                frees = frees || hasKey(mutation.columnFamily(), mutation.key());
            } else {
                return SpaceForecast.of(SpaceEffect.ADDS);
            }
        }
        return freesIf((frees || clearedKeys > 0) && isWithinLimits());
    }

    private boolean exists(String family) {
        return state.incarnation(family).isPresent();
    }

    private boolean hasKey(String family, Bytes key) {
        return exists(family) && state.get(family, key).isPresent();
    }

    private void count(KeyRange range) {
        if (exists(range.columnFamily()) && !range.isEmpty() && isWithinLimits()) {
            state.forEach(range, false, (key, value) -> {
                clearedKeys++;
                clearedBytes += (long) key.size() + value.size();
                return isWithinLimits();
            });
        }
    }

    /** A transaction that clears more than this is rejected, and frees nothing. */
    private boolean isWithinLimits() {
        return clearedKeys <= KvLimits.CLEARED_KEYS_MAX && clearedBytes <= KvLimits.CLEARED_BYTES_MAX;
    }

    private static SpaceForecast freesIf(boolean frees) {
        return frees ? SpaceForecast.of(SpaceEffect.FREES) : SpaceForecast.of(SpaceEffect.NONE);
    }

    @Override
    public SpaceForecast onOpenSession(KvCommand.OpenSession open) {
        return SpaceForecast.of(SpaceEffect.NONE);
    }

    @Override
    public SpaceForecast onEndSession(KvCommand.EndSession end) {
        return SpaceForecast.of(SpaceEffect.NONE);
    }

    @Override
    public SpaceForecast onTick(KvCommand.Tick tick) {
        return SpaceForecast.of(SpaceEffect.FREES);
    }

    @Override
    public SpaceForecast onRun(KvCommand.Run command) {
        if (command.program().equals(VersionedStore.UPGRADE)
                || RestoredState.resumeMillis(command).isPresent()) {
            return SpaceForecast.of(SpaceEffect.UPKEEP);
        }
        KvCommand.Run call = LimitedCall.callIn(command).orElse(null);
        KvProgram program = call == null ? null : programs.all().get(call.program());
        if (call == null || program == null) {
            return SpaceForecast.of(SpaceEffect.ADDS);
        }
        boolean wakes = command.program().equals(LimitedCall.WAKE_UP);
        if (wakes && program instanceof BatchProgram) {
            // The front ends' programs wake up only to sweep, and to let leases expire.
            return SpaceForecast.of(SpaceEffect.UPKEEP);
        }
        Draft draft = new Draft(state, Draft.Mode.COMMAND);
        draft.charges().work().allow(Work.CALL_STEPS_MAX);
        ProgramRun run = runs.ofCommand(program, draft, state.version() + 1, timeMillis, call.limits());
        Optional<Growth> growth = wakes ? wake(run) : call(run, call.arguments());
        return growth.map(known -> effectOf(known, new SizeChange(state, draft)))
                .orElse(SpaceForecast.of(SpaceEffect.NONE));
    }

    /** Empty if the call fails, and so changes nothing. */
    private static Optional<Growth> call(ProgramRun run, List<Bytes> arguments) {
        AtomicReference<Growth> growth = new AtomicReference<>();
        run.perform(context -> growth.set(run.program().tryOut(context, arguments)));
        return Optional.ofNullable(growth.get());
    }

    private static Optional<Growth> wake(ProgramRun run) {
        return run.perform(run.program()::wake) instanceof KvOutcome.Rejected
                ? Optional.empty()
                : Optional.of(Growth.MEASURED);
    }

    private static SpaceForecast effectOf(Growth growth, SizeChange change) {
        long bytes = change.bytes();
        if (growth == Growth.ADDS
                || (growth == Growth.MEASURED && change.isAny() && bytes >= 0)
                || (growth == Growth.PREPARES && bytes > SLIGHT_BYTES_MAX)
                || (growth == Growth.SLIGHT && bytes > SLIGHT_BYTES_MAX)) {
            return SpaceForecast.of(SpaceEffect.ADDS);
        } else if (!change.isAny()) {
            return SpaceForecast.of(SpaceEffect.NONE);
        } else if (growth == Growth.PREPARES && bytes >= 0) {
            return new SpaceForecast(SpaceEffect.NONE, bytes);
        } else if (growth == Growth.SLIGHT) {
            return change.shrinksAFamily()
                    ? new SpaceForecast(SpaceEffect.FREES, Math.min(0, bytes))
                    : new SpaceForecast(SpaceEffect.NONE, bytes);
        }
        return new SpaceForecast(SpaceEffect.FREES, growth == Growth.RELEASES ? Integer.MIN_VALUE : bytes);
    }
}
