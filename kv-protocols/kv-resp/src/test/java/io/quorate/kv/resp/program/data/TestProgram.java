package io.quorate.kv.resp.program.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.Scan;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.VersionedStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A program on the real state machine whose calls are given by a test, and which sweeps pages. */
final class TestProgram implements KvProgram {
    private final VersionedStore store = new VersionedStore(
            new MemoryKvStoreProvider()
                    .open(new KvStoreContext(
                            Path.of("unused"),
                            KvLimits.DEFAULT,
                            false,
                            Settings.defaults(new MemoryKvStoreProvider()))),
            KeptWindow.DEFAULT,
            Programs.of(this));
    private Consumer<ProgramContext> body = context -> {};

    long nowMillis = 1_000;

    void call(Consumer<ProgramContext> call) {
        body = call;
        assertThat(apply(LimitedCall.of(command()))).isInstanceOf(KvOutcome.Replied.class);
    }

    /** The number of rows of the {@link PageStore} that begin with a letter. */
    int rows(String kind) {
        List<Bytes> keys = new ArrayList<>();
        call(context -> context.plainTable("pages").scan(Scan.prefix(Bytes.utf8(kind)), (key, value) -> keys.add(key)));
        return keys.size();
    }

    long wakeTime() {
        return store.programs().wakeTimes().getOrDefault(name(), Keyspace.NEVER);
    }

    void wakeOnce() {
        assertThat(apply(LimitedCall.wakeUp(command(), ProgramContext.CHANGED_BYTES_MAX)))
                .isInstanceOf(KvOutcome.Done.class);
    }

    /** Moves the clock, and runs the wake-ups that are due. */
    void passMillis(long millis) {
        nowMillis += millis;
        for (int wakeUps = 0; wakeTime() <= nowMillis; wakeUps++) {
            assertThat(wakeUps).as("wake-ups at one time").isLessThan(1_000);
            wakeOnce();
        }
    }

    private KvCommand.Run command() {
        return new KvCommand.Run(new ProgramId(name(), 1), List.of(), KvLimits.DEFAULT, List.of());
    }

    private KvOutcome apply(KvCommand.Run run) {
        return store.apply(List.of(new PositionedCommand(
                        store.appliedPosition() + 1, new KvCommand(run, Optional.empty(), nowMillis))))
                .get(0);
    }

    @Override
    public String name() {
        return "pages";
    }

    @Override
    public Bytes run(ProgramContext context, List<Bytes> arguments) {
        body.accept(context);
        return Bytes.EMPTY;
    }

    @Override
    public void wake(ProgramContext context) {
        new PageStore(context).sweep();
    }
}
