package io.quorate.testkit.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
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
import io.quorate.kv.program.Programs;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.VersionedStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Runs programs on the real state machine in memory, at times that a test chooses. */
public final class ProgramDriver {

    /** The group's time at the beginning, in milliseconds since 1970. */
    public static final long START_MILLIS = 1_700_000_000_000L;

    private final VersionedStore store;
    private long nowMillis = START_MILLIS;

    public ProgramDriver(Programs programs) {
        this.store = new VersionedStore(emptyStore(), KeptWindow.DEFAULT, programs);
    }

    static KvStore emptyStore() {
        KvStoreProvider memory = new MemoryKvStoreProvider();
        return memory.open(
                new KvStoreContext(
                        Path.of("unused"), KvLimits.DEFAULT, false, Settings.defaults(memory)));
    }

    /** The command for the newest version of a program. */
    static KvCommand.Run command(Programs programs, ProgramCall call) {
        List<ProgramId> versions = programs.named(call.program());
        if (versions.isEmpty()) {
            throw new IllegalArgumentException(
                    "there is no program '"
                            + call.program()
                            + "' among "
                            + programs.all().keySet());
        }
        return LimitedCall.of(
                new KvCommand.Run(versions.get(0), call.arguments(), KvLimits.DEFAULT, List.of()));
    }

    /**
     * Calls a program, and returns its reply.
     *
     * @throws KvException if the program fails
     */
    public Bytes call(ProgramCall call) {
        KvOutcome outcome = apply(command(store.programs().available(), call));
        if (outcome instanceof KvOutcome.Rejected rejected) {
            throw new KvException(rejected.error());
        }
        return ((KvOutcome.Replied) outcome).reply();
    }

    /** Advances the group's time, and deletes the keys that expire. */
    public void pass(Duration time) {
        nowMillis += time.toMillis();
        do {
            apply(new KvCommand.Tick());
        } while (store.programs().deadlines().next() <= nowMillis);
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
