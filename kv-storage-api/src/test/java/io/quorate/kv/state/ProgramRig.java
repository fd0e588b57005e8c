package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.kv.program.TimeToLive;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** A state whose program {@code test} does what a test gives it, at the times that the test sets. */
final class ProgramRig implements KvProgram {

    static final String MAIN = KvStore.DEFAULT_COLUMN_FAMILY;
    static final ProgramId ID = new ProgramId("test", 1);

    final VersionedStore versions;
    long now = 1_000;
    private Function<ProgramContext, ?> body = context -> "";

    Consumer<ProgramContext> onWake = context -> {};

    ProgramRig(KvStore store) {
        versions = new VersionedStore(store, KeptWindow.DEFAULT, Programs.of(this));
    }

    @Override
    public String name() {
        return ID.name();
    }

    @Override
    public Bytes run(ProgramContext context, List<Bytes> arguments) {
        return Bytes.utf8(String.valueOf(body.apply(context)));
    }

    @Override
    public void wake(ProgramContext context) {
        onWake.accept(context);
    }

    @Override
    public void onExpired(ProgramContext context, String table, List<Bytes> keys) {
        keys.forEach(key -> context.emit(Bytes.utf8("expired " + table + " " + key.toUtf8())));
    }

    KvOutcome wakeUpAt(long time) {
        now = time;
        return apply(LimitedCall.wakeUp(command(ID, List.of()), ProgramContext.CHANGED_BYTES_MAX));
    }

    static KvCommand.Run command(ProgramId program, List<Bytes> arguments) {
        return new KvCommand.Run(program, arguments, new KvLimits(8, 8), List.of(NodeId.of(1), NodeId.of(2)));
    }

    KvOutcome apply(KvCommand.Action action) {
        return versions.apply(List.of(new PositionedCommand(
                        versions.appliedPosition() + 1, new KvCommand(action, Optional.empty(), now))))
                .get(0);
    }

    /** The reply, or the message of the error. */
    String call(Function<ProgramContext, ?> program) {
        body = program;
        return text(apply(command(ID, List.of())));
    }

    /** As {@link #call}, with the limit of work. */
    String callLimited(Function<ProgramContext, ?> program) {
        body = program;
        return text(apply(LimitedCall.of(command(ID, List.of()))));
    }

    String change(Consumer<ProgramContext> program) {
        return call(context -> {
            program.accept(context);
            return "done";
        });
    }

    String query(long nodeMillis, Function<ProgramContext, ?> program) {
        body = program;
        return versions.programs()
                .query(ProgramCall.of(ID.name()), KvLimits.DEFAULT, nodeMillis)
                .toUtf8();
    }

    String putFor(String family, Bytes key, long millis) {
        return text(apply(
                command(TimeToLive.ID, TimeToLive.put(family, key, key, millis).arguments())));
    }

    void tickAt(long time) {
        now = time;
        apply(new KvCommand.Tick());
    }

    Deadlines deadlines() {
        return versions.programs().deadlines();
    }

    private static String text(KvOutcome outcome) {
        return outcome instanceof KvOutcome.Rejected rejected
                ? rejected.error().message()
                : ((KvOutcome.Replied) outcome).reply().toUtf8();
    }
}
