package io.quorate.testkit.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.RestoredState;
import io.quorate.kv.state.VersionedStore;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs key-value programs (stored procedures) on the real state machine, with an in-memory store and a clock that the
 * test controls.
 */
public final class ProgramDriver {

    /** The group's time at the beginning, in milliseconds since 1970. */
    public static final long START_MILLIS = 1_700_000_000_000L;

    /** A state at a log position, in the format of snapshots. */
    public record Backup(long position, Bytes state) {}

    private final VersionedStore store;
    private long nowMillis = START_MILLIS;

    public ProgramDriver(Programs programs) {
        this.store = new VersionedStore(emptyStore(), KeptWindow.DEFAULT, programs);
    }

    static KvStore emptyStore() {
        KvStoreProvider memory = new MemoryKvStoreProvider();
        return memory.open(new KvStoreContext(Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(memory)));
    }

    /** The command that runs {@code call} with the newest version of its program. */
    static KvCommand.Run command(Programs programs, ProgramCall call) {
        return LimitedCall.of(run(programs, call));
    }

    /** The command that wakes the newest version of a program. */
    static KvCommand.Run wakeUp(Programs programs, String name) {
        return LimitedCall.wakeUp(run(programs, new ProgramCall(name, List.of())), ProgramContext.CHANGED_BYTES_MAX);
    }

    private static KvCommand.Run run(Programs programs, ProgramCall call) {
        List<ProgramId> versions = programs.named(call.program());
        if (versions.isEmpty()) {
            throw new IllegalArgumentException("there is no program '"
                    + call.program()
                    + "' among "
                    + programs.all().keySet());
        }
        return new KvCommand.Run(versions.get(0), call.arguments(), KvLimits.DEFAULT, List.of());
    }

    /**
     * Calls a program, and returns its reply.
     *
     * @throws KvException if the program fails
     */
    public Bytes call(ProgramCall call) {
        return ((KvOutcome.Replied) succeed(command(store.programs().available(), call))).reply();
    }

    private KvOutcome succeed(KvCommand.Run run) {
        KvOutcome outcome = apply(run);
        if (outcome instanceof KvOutcome.Rejected rejected) {
            throw new KvException(rejected.error());
        }
        return outcome;
    }

    /**
     * Advances the group's time, deletes the keys that expire, and wakes programs until none is due.
     *
     * @throws KvException if a wake-up fails
     */
    public void pass(Duration time) {
        nowMillis += time.toMillis();
        do {
            apply(new KvCommand.Tick());
        } while (store.programs().deadlines().next() <= nowMillis);
        for (Optional<String> due = dueProgram(); due.isPresent(); due = dueProgram()) {
            succeed(wakeUp(store.programs().available(), due.get()));
        }
    }

    private Optional<String> dueProgram() {
        return store.programs().wakeTimes().entrySet().stream()
                .filter(wake -> wake.getValue() <= nowMillis)
                .map(Map.Entry::getKey)
                .sorted()
                .findFirst();
    }

    /** The present state, as a backup has it. */
    public Backup backUp() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot state = store.view()) {
            state.writeTo(out);
            return new Backup(state.position(), Bytes.wrap(out.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the state as a cluster that is restored now would; see {@link ProgramContext#restoredVersion}. */
    public void restore(Backup backup) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            RestoredState.write(
                    backup.position(), new ByteArrayInputStream(backup.state().toByteArray()), out);
            store.restore(backup.position(), new ByteArrayInputStream(out.toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        succeed(RestoredState.resume(nowMillis, KvLimits.DEFAULT));
    }

    /** The state, for reading what programs have written. */
    public VersionedStore store() {
        return store;
    }

    private KvOutcome apply(KvCommand.Action action) {
        KvCommand command = new KvCommand(action, Optional.empty(), nowMillis);
        return store.apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)))
                .get(0);
    }
}
