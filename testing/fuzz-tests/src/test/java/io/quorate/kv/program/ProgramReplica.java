package io.quorate.kv.program;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.VersionedStore;
import io.quorate.testkit.kv.ProgramDriver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One version of a program on the real state machine in memory. It records the effects of a {@link ChargedRun}, and
 * throws the unexpected exceptions that the state machine would only log.
 */
public final class ProgramReplica {

    private static final int WAKE_UPS_MAX = 2_000;

    private final BatchProgram program;
    private final VersionedStore store;
    private final List<Object> effects = new ArrayList<>();
    private long nowMillis = ProgramDriver.START_MILLIS;
    private long stepsMax = Work.CALL_STEPS_MAX;
    private long steps;
    private RuntimeException unexpected;

    public ProgramReplica(BatchProgram program) {
        this.program = program;
        this.store = new ProgramDriver(Programs.of(new Observed())).store();
        store.programs().listen(program.name(), new Recorder());
    }

    /** Starts from the {@link #state} of another replica. */
    public ProgramReplica(BatchProgram program, ProgramDriver.Backup state) {
        this(program);
        try {
            store.restore(
                    state.position(), new ByteArrayInputStream(state.state().toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All versions of a program, the oldest first. */
    public static List<BatchProgram> versionsOf(BatchProgram newest) {
        List<BatchProgram> versions = new ArrayList<>();
        newest.earlierVersions().forEach(each -> versions.add((BatchProgram) each));
        versions.add(newest);
        return versions;
    }

    public ProgramDriver.Backup state() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot state = store.view()) {
            state.writeTo(out);
            return new ProgramDriver.Backup(state.position(), Bytes.wrap(out.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Calls the program through the log, and returns its reply; empty if it has refused. */
    public Optional<Bytes> call(CallLimits limits, List<Bytes> arguments) {
        begin(limits, arguments);
        KvOutcome outcome = apply(LimitedCall.of(command(limits.passTo(program, arguments))));
        return outcome instanceof KvOutcome.Replied replied ? Optional.of(replied.reply()) : Optional.empty();
    }

    /** As {@link #call}, for setting up a state. */
    public void prepare(CallLimits limits, List<Bytes> arguments) {
        if (call(limits, arguments).isEmpty()) {
            throw new AssertionError("the program refuses " + arguments);
        }
    }

    /** As {@link #call}, for a query. It has no effects, since its random numbers are not fixed. */
    public Optional<Bytes> query(CallLimits limits, List<Bytes> arguments) {
        begin(limits, arguments);
        store.programs().setQueryLimits(limits);
        int effectsBefore = effects.size();
        try {
            ProgramCall call = new ProgramCall(program.name(), arguments);
            return Optional.of(store.programs().query(call, KvLimits.DEFAULT, 0));
        } catch (KvException refused) {
            throwUnexpected();
            return Optional.empty();
        } finally {
            effects.subList(effectsBefore, effects.size()).clear();
        }
    }

    /** A program may read its arguments without a charge, since their size is limited. */
    private void begin(CallLimits limits, List<Bytes> arguments) {
        stepsMax = program.takesLimits() ? limits.stepsMax() : Work.CALL_STEPS_MAX;
        steps += arguments.stream().mapToLong(Bytes::size).sum();
    }

    /** Lets time pass, so that keys expire and the program wakes up. No wake-up may fail. */
    public void pass(long millis) {
        nowMillis += millis;
        stepsMax = Work.CALL_STEPS_MAX;
        apply(new KvCommand.Tick());
        for (int wakeUps = 0; wakeMillis() <= nowMillis; wakeUps++) {
            KvOutcome outcome = apply(LimitedCall.wakeUp(command(List.of()), ProgramContext.CHANGED_BYTES_MAX));
            if (outcome instanceof KvOutcome.Rejected || wakeUps == WAKE_UPS_MAX) {
                throw new AssertionError("wake-up " + wakeUps + " has ended with " + outcome);
            }
        }
    }

    private long wakeMillis() {
        return store.programs().wakeTimes().getOrDefault(program.name(), Keyspace.NEVER);
    }

    /** The work so far, of each run up to its limit. */
    public long steps() {
        return steps;
    }

    public ChargedRun finish(boolean hasResult) {
        effects.add(store.digest());
        return new ChargedRun(hasResult, effects, steps);
    }

    private KvCommand.Run command(List<Bytes> arguments) {
        ProgramId id = new ProgramId(program.name(), program.version());
        return new KvCommand.Run(id, arguments, KvLimits.DEFAULT, List.of());
    }

    private KvOutcome apply(KvCommand.Action action) {
        KvCommand command = new KvCommand(action, Optional.empty(), nowMillis);
        KvOutcome outcome = store.apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)))
                .get(0);
        throwUnexpected();
        effects.add(outcome);
        return outcome;
    }

    private void throwUnexpected() {
        if (unexpected != null) {
            throw unexpected;
        }
    }

    private final class Recorder implements AttachmentListener {
        @Override
        public void onAttachment(long version, List<Bytes> pieces) {
            effects.add(pieces);
        }

        @Override
        public void onEvents(long version, List<Bytes> events) {
            effects.add(events);
        }

        @Override
        public void onGap(long version) {}
    }

    private final class Observed implements BatchProgram {
        @Override
        public String name() {
            return program.name();
        }

        @Override
        public int version() {
            return program.version();
        }

        @Override
        public boolean takesLimits() {
            return program.takesLimits();
        }

        @Override
        public int count(Bytes requests) {
            return program.count(requests);
        }

        @Override
        public List<Bytes> split(Bytes reply, List<Integer> counts) {
            return program.split(reply, counts);
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            return observe(context, () -> program.run(context, arguments));
        }

        @Override
        public void wake(ProgramContext context) {
            observeWithoutReply(context, () -> program.wake(context));
        }

        @Override
        public void onExpired(ProgramContext context, String table, List<Bytes> keys) {
            observeWithoutReply(context, () -> program.onExpired(context, table, keys));
        }

        private void observeWithoutReply(ProgramContext context, Runnable method) {
            observe(context, () -> {
                method.run();
                return Bytes.EMPTY;
            });
        }

        private Bytes observe(ProgramContext context, Supplier<Bytes> method) {
            try {
                return method.get();
            } catch (KvException refusal) {
                throw refusal;
            } catch (RuntimeException e) {
                unexpected = e;
                throw e;
            } finally {
                effects.add(context.work().steps());
                steps += Math.min(context.work().steps(), stepsMax);
            }
        }
    }
}
