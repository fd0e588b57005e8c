package io.quorate.kv.state;

import static io.quorate.fuzz.Samples.KEY;
import static io.quorate.fuzz.Samples.VALUE;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateSnapshot;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperationCodec;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvParsers;
import io.quorate.kv.ProgramId;
import io.quorate.kv.ProgramMissingException;
import io.quorate.kv.SessionCall;
import io.quorate.kv.StateDigest;
import io.quorate.kv.UnknownFormatException;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Programs;
import io.quorate.runtime.support.Fields;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The key-value state machine, as the parser of its commands' arguments and of its own rows. */
public final class StateParsers {

    private static final long POSITION = 100;
    private static final KeptWindow WINDOW = new KeptWindow(4, 1 << 20);
    private static final Programs PROGRAMS = Programs.of(new Echo());
    private static final KvCommand.Run ECHO =
            new KvCommand.Run(new ProgramId("echo", 1), List.of(KEY), KvLimits.DEFAULT, List.of());
    private static final VersionRecord RECORD = new VersionRecord(
            List.of(new VersionRecord.WrittenKey("f", 1, KEY)),
            List.of(KeyRange.point("f", KEY), KeyRange.all("f")),
            5);

    private StateParsers() {}

    /** No command may stop a node, unless it needs a newer one; and the state must load again. */
    public static Parser appliedCommands() {
        return Parser.of(() -> List.of(Parts.join(log(false)), Parts.join(log(true))), input -> {
                    VersionedStore state = applied(Parts.split(input));
                    StateDigest restored =
                            Parser.unrefused(() -> restored(snapshotOf(state)).digest());
                    if (!restored.equals(state.digest())) {
                        throw new AssertionError("the state differs from its snapshot");
                    }
                    return state;
                })
                .refusingWith(UnknownFormatException.class)
                .orWith(ProgramMissingException.class)
                .withDamagedMax(500);
    }

    private static List<Bytes> log(boolean upgrades) {
        List<KvCommand.Action> actions = new ArrayList<>(KvParsers.actions());
        actions.remove(actions.size() - 1);
        if (upgrades) {

            actions.add(1, new TimeOffset(2, List.of(1L)).command(KvLimits.DEFAULT, List.of()));
            actions.add(LimitedCall.of(ECHO));
            actions.add(LimitedCall.wakeUp(ECHO, 100));
            actions.add(
                    new MergedCall(LimitedCall.of(ECHO), List.of(new MergedCall.Part(1, 2, KEY.size(), KEY))).encode());
        }
        List<Bytes> log = new ArrayList<>();
        for (KvCommand.Action action : actions) {
            Optional<SessionCall> session = log.size() == 2 ? Optional.of(new SessionCall(1, 1, 0)) : Optional.empty();
            log.add(KvCommandCodec.encode(new KvCommand(action, session, 10L * log.size())));
        }
        return log;
    }

    private static VersionedStore applied(List<Bytes> commands) {
        VersionedStore state = new VersionedStore(KvParsers.emptyStore(), WINDOW, PROGRAMS);
        KvStateMachine machine = new KvStateMachine(state);
        for (Bytes command : commands) {
            Bytes result = machine.apply(List.of(new Decision(machine.lastApplied() + 1, 1, command)))
                    .get(0);
            Parser.unrefused(() -> KvOperationCodec.decodeOutcome(result));
        }
        machine.skipTo(Math.max(POSITION, machine.lastApplied()));
        return state;
    }

    private record Snapshot(long position, Bytes bytes) {}

    private static Snapshot snapshotOf(VersionedStore state) {
        try (StateSnapshot snapshot = state.snapshot()) {
            return new Snapshot(snapshot.position(), Fields.write(snapshot::writeTo));
        }
    }

    private static VersionedStore restored(Snapshot snapshot) throws IOException {
        VersionedStore state = new VersionedStore(KvParsers.emptyStore(), WINDOW, PROGRAMS);
        state.restore(snapshot.position, Parts.stream(snapshot.bytes));
        return state;
    }

    /** Any rows in an intact snapshot, which is loaded as it is, and as a backup. */
    public static Parser restoredRows() {
        return Parser.of(() -> List.of(rowsAfter(log(false)), rowsAfter(log(true))), input -> {
                    Bytes snapshot = KvParsers.snapshotOf(POSITION, Parts.split(input));
                    restored(new Snapshot(POSITION, snapshot));
                    ByteArrayOutputStream suspended = new ByteArrayOutputStream();
                    RestoredState.write(POSITION, Parts.stream(snapshot), suspended);
                    return restored(new Snapshot(POSITION, Bytes.wrap(suspended.toByteArray())));
                })
                .refusingWith(IOException.class)
                .orWith(UncheckedIOException.class)
                .orWith(IllegalStateException.class)
                .withDamagedMax(2_000);
    }

    private static Bytes rowsAfter(List<Bytes> log) throws IOException {
        return Parts.join(KvParsers.rowsOf(POSITION, snapshotOf(applied(log)).bytes));
    }

    /** Each part is an argument of a merged or a bounded call, which has a limited one within it. */
    public static Parser wrappedCalls() {
        KvCommand.Run merged =
                new MergedCall(LimitedCall.of(ECHO), List.of(new MergedCall.Part(1, 2, 1, KEY))).encode();
        return Parser.of(
                () -> List.of(
                        Parts.join(merged.arguments()),
                        Parts.join(new BoundedCall(merged, 1).encode().arguments())),
                input -> {
                    KvCommand.Run run =
                            new KvCommand.Run(MergedCall.ID, Parts.split(input), KvLimits.DEFAULT, List.of());
                    KvCommand.Run bounded = new KvCommand.Run(BoundedCall.ID, run.arguments(), run.limits(), List.of());
                    return Parser.unrefused(() ->
                            List.of(MergedCall.decode(run), LimitedCall.callIn(run), LimitedCall.callIn(bounded)));
                });
    }

    public static Parser mergedOutcomes() {
        return Parser.ofCodec(
                MergedCall::decodeOutcomes,
                MergedCall::encodeOutcomes,
                List.of(List.of(Optional.empty(), Optional.of(new KvOutcome.Replied(1, VALUE)))));
    }

    /** Its encoder takes only ASCII names, so a record is not written again. */
    public static Parser historyRecords() {
        return Parser.of(() -> List.of(RECORD.encode()), VersionRecord::decode)
                .refusingWith(UncheckedIOException.class);
    }

    public static Parser historyPacks() {
        return Parser.ofCodec(
                        pack -> HistoryPack.decode(Parts.prefixed(0xFF, pack), 0),
                        versions -> Parts.body(HistoryPack.encode(versions)),
                        List.of(List.of(new HistoryPack.Version(4, RECORD.encode(), List.of(VALUE)))))
                .refusingWith(UncheckedIOException.class);
    }

    public static Parser metadata() {
        Meta restored = new Meta(1, 2, true, true, new Numbering(3, 4, true));
        return Parser.ofRewriter(
                        bytes -> PackedMeta.decode(bytes).encode(),
                        PackedMeta.withoutPacks(Meta.NEW).encode(),
                        new PackedMeta(restored, 1, 2, 3).encode())
                .refusingWith(IllegalStateException.class);
    }

    /** A program whose requests are single bytes. It leaves a row in a table, and a wake time. */
    private static final class Echo implements BatchProgram {

        @Override
        public String name() {
            return "echo";
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            context.table("t").put(KEY, VALUE, context.timeMillis() + 500);
            context.wakeAt(context.timeMillis() + 1);
            return arguments.get(arguments.size() - 1);
        }

        @Override
        public int count(Bytes requests) {
            return requests.size();
        }

        @Override
        public List<Bytes> split(Bytes reply, List<Integer> counts) {
            return Collections.nCopies(counts.size(), reply);
        }
    }
}
