package io.quorate.kv;

import static io.quorate.fuzz.Samples.KEY;
import static io.quorate.fuzz.Samples.VALUE;

import io.quorate.api.Bytes;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import io.quorate.kv.program.DeadlineQueries;
import io.quorate.kv.program.TimeToLive;
import io.quorate.runtime.support.Checksums;
import io.quorate.runtime.support.Fields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The formats that every key-value store shares. */
public final class KvParsers {

    private static final String FAMILY = KvStore.DEFAULT_COLUMN_FAMILY;
    private static final long POSITION = 7;

    private KvParsers() {}

    public static KvStore emptyStore() {
        return new MemoryKvStore();
    }

    public static Parser commands() {
        List<Bytes> seeds = new ArrayList<>();
        for (KvCommand.Action action : actions()) {
            seeds.add(KvCommandCodec.encode(new KvCommand(action, Optional.empty(), 5)));
        }
        seeds.add(KvCommandCodec.encode(new KvCommand(new KvCommand.Tick(), Optional.of(new SessionCall(1, 2, 1)), 5)));
        return Parser.of(() -> seeds, input -> {
            KvCommand command = KvCommandCodec.decode(input);
            if (!Parser.unrefused(() -> KvCommandCodec.encode(command)).equals(input)) {
                throw new AssertionError(command + " has two encodings");
            }
            return command;
        });
    }

    /** One of each kind, in an order in which they succeed. */
    public static List<KvCommand.Action> actions() {
        Bytes stamped = KEY.concat(Bytes.wrap(new byte[Mutation.STAMP_BYTES]));
        return List.of(
                new KvCommand.OpenSession(1000),
                new KvCommand.Write(new KvOperation.CreateColumnFamily("f")),
                new KvCommand.Write(new KvOperation.Put(FAMILY, KEY, VALUE)),
                new KvCommand.Commit(new Transaction(
                        OptionalLong.of(3),
                        List.of(KeyRange.point(FAMILY, KEY)),
                        List.of(KeyRange.all("f")),
                        List.of(
                                new Mutation.Put("f", KEY, VALUE),
                                new Mutation.Delete(FAMILY, VALUE),
                                new Mutation.DeleteRange("f", KEY, Optional.of(VALUE)),
                                new Mutation.PutStampedKey("f", stamped, VALUE),
                                new Mutation.PutStampedValue("f", KEY, stamped)))),
                new KvCommand.Run(
                        TimeToLive.ID,
                        TimeToLive.put(FAMILY, VALUE, KEY, 20).arguments(),
                        KvLimits.DEFAULT,
                        List.of(Samples.SELF)),
                new KvCommand.Write(new KvOperation.Delete(FAMILY, KEY)),
                new KvCommand.Write(new KvOperation.DropColumnFamily("f")),
                new KvCommand.Tick(),
                new KvCommand.EndSession(1));
    }

    public static Parser outcomes() {
        List<KvOutcome> outcomes = new ArrayList<>(List.of(new KvOutcome.Done(1), new KvOutcome.Replied(1, VALUE)));
        Stream.of(
                        new KvError.UnknownColumnFamily("f"),
                        new KvError.ColumnFamilyExists("f"),
                        new KvError.EmptyKey(),
                        new KvError.TooLarge("key", 2, 1),
                        new KvError.Invalid("why"),
                        new KvError.TooMany("keys", 2, 1),
                        new KvError.Conflict(1, 2),
                        new KvError.VersionTooOld(1, 2),
                        new KvError.VersionAhead(2, 1),
                        new KvError.SessionExpired(1),
                        new KvError.BadSequence(1, 2, 3))
                .forEach(error -> outcomes.add(new KvOutcome.Rejected(error)));
        return Parser.ofCodec(KvOperationCodec::decodeOutcome, KvOperationCodec::encode, outcomes);
    }

    public static Parser deadlinePages() {
        return Parser.ofCodec(
                DeadlineQueries.Page::decode,
                DeadlineQueries.Page::encode,
                List.of(new DeadlineQueries.Page(4, true, List.of(new DeadlineQueries.Entry("f", KEY, 9)))));
    }

    /** The first byte says whether the checksum is repaired. */
    public static Parser snapshots() {
        List<Bytes> rows = Parts.texts("f" + FAMILY, "ka", "v1", "kb", "v", "fother", "kc", "v2");
        return Parser.of(
                        () -> List.of(
                                Parts.prefixed(0, snapshotOf(POSITION, rows)),
                                Parts.prefixed(1, snapshotOf(POSITION, rows))),
                        input -> {
                            Bytes snapshot = Parts.kind(input) == 0 ? Parts.body(input) : repaired(Parts.body(input));
                            List<Bytes> read = rowsOf(POSITION, snapshot);
                            if (!Parser.unrefused(() -> snapshotOf(POSITION, read))
                                    .equals(snapshot)) {
                                throw new AssertionError(read + " has two encodings");
                            }
                            return read;
                        })
                .refusingWith(IOException.class);
    }

    private static Bytes repaired(Bytes snapshot) {
        Bytes checked = snapshot.slice(0, Math.max(0, snapshot.size() - Integer.BYTES));
        return checked.concat(Fields.write(out -> out.writeInt(Checksums.of(checked))));
    }

    /** A snapshot as rows: {@code f} and a column family, {@code k} and a key, {@code v} and a value. */
    public static List<Bytes> rowsOf(long position, Bytes snapshot) throws IOException {
        List<Bytes> rows = new ArrayList<>();
        KvSnapshotFormat.read(position, Parts.stream(snapshot), new KvContents.Visitor() {
            @Override
            public void columnFamily(String name) {
                rows.add(Bytes.utf8("f" + name));
            }

            @Override
            public void entry(Bytes key, Bytes value) {
                rows.add(Parts.prefixed('k', key));
                rows.add(Parts.prefixed('v', value));
            }
        });
        return rows;
    }

    /** The reverse of {@link #rowsOf}. */
    public static Bytes snapshotOf(long position, List<Bytes> rows) {
        return Fields.write(out -> KvSnapshotFormat.write(new Rows(position, rows), out));
    }

    private record Rows(long position, List<Bytes> rows) implements KvContents {

        @Override
        public void forEach(Visitor visitor) throws IOException {
            Bytes key = Bytes.EMPTY;
            for (Bytes row : rows) {
                switch (Parts.kind(row)) {
                    case 'f' -> visitor.columnFamily(Parts.body(row).toUtf8());
                    case 'k' -> key = Parts.body(row);
                    default -> visitor.entry(key, Parts.body(row));
                }
            }
        }
    }
}
