package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Settings;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.MemoryKvStoreProvider;
import io.quorate.kv.Mutation;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramId;
import io.quorate.kv.StateDigest;
import io.quorate.kv.Transaction;
import io.quorate.kv.program.Growth;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class CommandTrialTest implements KvProgram {

    private static final String MAIN = KvStore.DEFAULT_COLUMN_FAMILY;
    private static final Bytes KEY = Bytes.utf8("key");
    private static final Bytes OTHER = Bytes.utf8("other");
    private static final Bytes VALUE = Bytes.utf8("value");
    private static final KvCommand.Run CALL =
            new KvCommand.Run(new ProgramId("test", 1), List.of(), KvLimits.DEFAULT, List.of());

    private final VersionedStore store = new VersionedStore(
            new MemoryKvStoreProvider()
                    .open(new KvStoreContext(
                            Path.of("unused"),
                            KvLimits.DEFAULT,
                            false,
                            Settings.defaults(new MemoryKvStoreProvider()))),
            KeptWindow.DEFAULT,
            Programs.of(this));
    private Consumer<ProgramContext> body = context -> context.plainTable("t").put(KEY, VALUE);
    private Growth growth = Growth.MEASURED;

    @Override
    public String name() {
        return "test";
    }

    @Override
    public Bytes run(ProgramContext context, List<Bytes> arguments) {
        body.accept(context);
        return Bytes.EMPTY;
    }

    @Override
    public void wake(ProgramContext context) {
        body.accept(context);
    }

    @Override
    public Growth tryOut(ProgramContext context, List<Bytes> arguments) {
        run(context, arguments);
        return growth;
    }

    @BeforeEach
    void fill() {
        apply(write(new KvOperation.Put(MAIN, KEY, VALUE)));
        apply(write(new KvOperation.CreateColumnFamily("b")));
        apply(CALL);
    }

    private void apply(KvCommand.Action action) {
        KvCommand command = new KvCommand(action, Optional.empty(), 1);
        store.apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)));
    }

    private static KvCommand.Action write(KvOperation operation) {
        return new KvCommand.Write(operation);
    }

    private SpaceEffect effect(KvCommand.Action action) {
        return store.tryOut(new KvCommand(action, Optional.empty(), 1)).effect();
    }

    private SpaceEffect commit(Mutation... mutations) {
        return effect(
                new KvCommand.Commit(new Transaction(OptionalLong.empty(), List.of(), List.of(), List.of(mutations))));
    }

    private SpaceEffect call(Growth declared, Consumer<ProgramContext> program) {
        growth = declared;
        body = program;
        StateDigest before = store.digest();
        SpaceEffect effect = effect(LimitedCall.of(CALL));
        assertThat(store.digest()).isEqualTo(before);
        return effect;
    }

    @Test
    void aDeletionFreesOnlyWhatExists() {
        assertThat(effect(write(new KvOperation.Delete(MAIN, KEY)))).isEqualTo(SpaceEffect.FREES);
        assertThat(effect(write(new KvOperation.Delete(MAIN, OTHER)))).isEqualTo(SpaceEffect.NONE);
        assertThat(effect(write(new KvOperation.Delete("none", KEY)))).isEqualTo(SpaceEffect.NONE);
        assertThat(effect(write(new KvOperation.DropColumnFamily("b")))).isEqualTo(SpaceEffect.FREES);
        assertThat(effect(write(new KvOperation.DropColumnFamily(MAIN)))).isEqualTo(SpaceEffect.NONE);
        assertThat(commit(new Mutation.DeleteRange(MAIN, KEY, Optional.empty())))
                .isEqualTo(SpaceEffect.FREES);
        assertThat(commit(new Mutation.DeleteRange(MAIN, OTHER, Optional.empty())))
                .isEqualTo(SpaceEffect.NONE);
    }

    @Test
    void aRangeThatIsTooLargeToClearFreesNothing() {
        apply(write(new KvOperation.Put(MAIN, OTHER, Bytes.wrap(new byte[(int) KvLimits.CLEARED_BYTES_MAX]))));

        assertThat(commit(new Mutation.DeleteRange(MAIN, KEY, Optional.empty())))
                .isEqualTo(SpaceEffect.NONE);
    }

    @Test
    void aPutAddsEvenBesideADeletion() {
        assertThat(effect(write(new KvOperation.Put(MAIN, KEY, Bytes.EMPTY)))).isEqualTo(SpaceEffect.ADDS);
        assertThat(effect(write(new KvOperation.CreateColumnFamily("c")))).isEqualTo(SpaceEffect.ADDS);
        assertThat(commit(new Mutation.Delete(MAIN, KEY), new Mutation.Put(MAIN, OTHER, Bytes.EMPTY)))
                .isEqualTo(SpaceEffect.ADDS);
    }

    @Test
    void aProgramIsJudgedByWhatItDoesToTheSize() {
        Growth measured = Growth.MEASURED;
        assertThat(call(measured, c -> c.plainTable("t").delete(KEY))).isEqualTo(SpaceEffect.FREES);
        assertThat(call(measured, c -> c.plainTable("t").clear())).isEqualTo(SpaceEffect.FREES);
        assertThat(call(measured, c -> c.columnFamily(MAIN).delete(KEY))).isEqualTo(SpaceEffect.FREES);
        assertThat(call(measured, c -> c.plainTable("t").delete(OTHER))).isEqualTo(SpaceEffect.NONE);
        assertThat(call(measured, c -> c.plainTable("u").clear())).isEqualTo(SpaceEffect.NONE);
        assertThat(call(measured, c -> c.plainTable("t").put(OTHER, VALUE))).isEqualTo(SpaceEffect.ADDS);
        assertThat(effect(LimitedCall.wakeUp(CALL, 1 << 20))).isEqualTo(SpaceEffect.ADDS);
    }

    @Test
    void aProgramMayDeclareWhatItsGrowthMeans() {
        Consumer<ProgramContext> note = c -> c.plainTable("notes").put(OTHER, VALUE);
        Consumer<ProgramContext> delete = c -> c.plainTable("t").delete(KEY);
        Consumer<ProgramContext> upload = c -> c.plainTable("notes").put(OTHER, Bytes.wrap(new byte[1 << 17]));

        assertThat(call(Growth.ADDS, delete)).isEqualTo(SpaceEffect.ADDS);
        assertThat(call(Growth.SLIGHT, note)).isEqualTo(SpaceEffect.NONE);
        assertThat(call(Growth.SLIGHT, note.andThen(delete))).isEqualTo(SpaceEffect.FREES);
        assertThat(call(Growth.SLIGHT, upload.andThen(delete))).isEqualTo(SpaceEffect.ADDS);
        assertThat(call(Growth.REMOVES, note)).isEqualTo(SpaceEffect.FREES);
        assertThat(call(Growth.REMOVES, c -> {})).isEqualTo(SpaceEffect.NONE);
    }
}
