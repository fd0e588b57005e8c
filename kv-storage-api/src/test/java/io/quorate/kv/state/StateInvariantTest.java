package io.quorate.kv.state;

import static io.quorate.kv.state.Numbering.NEVER_RESTORED;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.PositionedOperation;
import io.quorate.kv.SessionCall;
import io.quorate.kv.Transaction;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each check of the state fires when its rule is broken. */
class StateInvariantTest {

    private static final String MAIN = KvStore.DEFAULT_COLUMN_FAMILY;
    private static final Bytes KEY = Bytes.utf8("k");
    private static final Bytes IMAGE = Layout.image(Optional.of(KEY));
    private static final List<Bytes> IMAGES = List.of(IMAGE);
    private static final VersionRecord RECORD =
            new VersionRecord(List.of(new VersionRecord.WrittenKey(MAIN, 0, KEY)), List.of(), 2);
    private static final Meta UPGRADED = new Meta(0, 0, false, true, NEVER_RESTORED);

    private final KvStore store = MemoryStores.open();
    private final Families families = new Families();
    private final VersionHistory history =
            new VersionHistory(new KeptWindow(2, 1_000), families, store, HeapRegion::new);
    private final Changes changes = new Changes(store, families, history);

    @BeforeEach
    void beginBatch() {
        families.add(MAIN, 0);
        changes.moveTo(1);
    }

    private static void assertViolates(String message, ThrowingCallable action) {
        assertThatThrownBy(action).isInstanceOf(IllegalStateException.class).hasMessageContaining(message);
    }

    @Test
    void segment() {
        WindowSegment segment = WindowSegment.first(0, HeapRegion::new);
        segment.add(5, 0, KEY, Write.Kind.PACKED, IMAGE);
        assertViolates("is full", () -> segment.add(6, 0, KEY, Write.Kind.PACKED, Bytes.wrap(new byte[999])));
        assertViolates("follows a newer one", () -> segment.add(4, 1, KEY, Write.Kind.PACKED, IMAGE));
        assertViolates("has no value", () -> segment.add(6, 0, KEY, Write.Kind.DEFERRED, Bytes.EMPTY));
        assertViolates("writes a key twice", () -> segment.add(5, 0, KEY, Write.Kind.PACKED, IMAGE));
        assertViolates("does not hold the new value", new Write(segment, 0)::value);
    }

    @Test
    void window() {
        Window window = Window.above(3).add(5, RECORD, Write.Kind.PACKED, IMAGES);
        assertViolates("ends at 5", () -> window.add(5, RECORD, Write.Kind.PACKED, IMAGES));
        assertViolates("1 keys come with 0 images", () -> window.add(6, RECORD, Write.Kind.PACKED, List.of()));
        assertViolates("cannot move back", () -> window.dropThrough(2));
        assertViolates(
                "version 0 is readable",
                () -> store.read(view -> new StateView(view, PackedMeta.withoutPacks(Meta.NEW), window)));
    }

    @Test
    void keptVersionsAndRanges() {
        KeptVersions kept = new KeptVersions();
        assertViolates("no version is kept", kept::removeFirst);
        kept.add(5, 1);
        assertViolates("out of order", () -> kept.add(5, 1));
        assertViolates("weighs -1", () -> kept.add(6, -1));
        WrittenRanges ranges = new WrittenRanges();
        ranges.add(KeyRange.all(MAIN), 5);
        assertViolates("out of order", () -> ranges.add(KeyRange.all(MAIN), 4));
    }

    @Test
    void columnFamilies() {
        assertViolates("that exists", () -> families.add(MAIN, 1));
        assertViolates("does not exist", () -> families.incarnation("other"));
        assertViolates("two column families", () -> families.add("other", 0));
        assertViolates("is dropped", () -> families.remove("other"));
        assertViolates("is dropped", () -> families.remove(MAIN));
    }

    @Test
    void batch() {
        assertViolates("from position 1 to 1", () -> changes.moveTo(1));
        assertViolates("reserves -1", () -> changes.reserve(-1));
        assertViolates("drops the history", () -> changes.dropFamily(Layout.FAMILY));
        Draft ofQuery = store.read(view -> Draft.ofQuery(StateView.load(view)));
        assertViolates(
                "draft of a query", () -> new Transactions(history, new Tables(), families).write(1, ofQuery, changes));
        assertViolates("no command", () -> new Changes(store, families, history).put(KEY, KEY));
    }

    @Test
    void historyWriter() {
        assertViolates("without packs", () -> new HistoryWriter(false).add(1, RECORD, IMAGES, true, changes));
        HistoryWriter writer = new HistoryWriter(true);
        writer.add(5, RECORD, IMAGES, true, changes);
        writer.finish(UPGRADED, changes);
        assertViolates("after version 5", () -> writer.add(5, RECORD, IMAGES, true, changes));
        assertViolates("is not deferred", () -> writer.add(6, RECORD, IMAGES, false, changes));
        assertViolates("before an older pack", () -> writer.delete(6, changes));
        assertViolates("after that of 6", () -> writer.delete(5, changes));
        assertViolates("version 0 is readable", () -> writer.finish(UPGRADED, changes));
    }

    @Test
    void versionHistory() {
        history.advance(10, changes);
        assertViolates("only those above 8", () -> history.add(8, RECORD, IMAGES, changes));
        assertViolates("begins above 8", () -> history.newestIn(KeyRange.all(MAIN), 7));
        assertViolates("oldest readable one is 8", () -> history.advance(8, changes));
    }

    @Test
    void transactionNeverSeesALaterWrite() {
        history.add(5, RECORD, IMAGES, changes);
        Transaction reading = new Transaction(OptionalLong.of(1), List.of(KeyRange.all(MAIN)), List.of(), List.of());
        assertViolates(
                "sees a write of version 5",
                () -> new Transactions(history, new Tables(), families).commit(4, reading, changes));
    }

    @Test
    void sessions() {
        Sessions sessions = new Sessions();
        sessions.open(1, 1_000, changes);
        assertViolates("opened twice", () -> sessions.open(1, 1_000, changes));
        KvOutcome done = new KvOutcome.Done(2);
        SessionCall second = new SessionCall(1, 2, 1);
        sessions.begin(second, changes);
        sessions.finish(second, done, changes);
        assertViolates("too far above", () -> sessions.finish(new SessionCall(1, 2_000, 1), done, changes));
        assertViolates("command 2 twice", () -> sessions.finish(second, done, changes));
        assertViolates("acknowledged outcome 1", () -> sessions.finish(new SessionCall(1, 1, 0), done, changes));
    }

    @Test
    void storedStateThatContradictsItselfIsRefused() {
        String state = Layout.FAMILY;
        assertRefused(
                "above the stored position",
                put(state, Layout.META, new Meta(10, 0, false, false, NEVER_RESTORED).encode()));
        assertRefused("is at position 9", put(state, Layout.history(10), RECORD.encode()));
        assertRefused("does not defer", put(state, Layout.PACKED_META, new PackedMeta(UPGRADED, 0, 3, 3).encode()));
        assertRefused(
                "begins above version 3", put(state, Layout.PACKED_META, new PackedMeta(Meta.NEW, 3, 3, 0).encode()));
        assertRefused(
                "0 records of programs", put(state, Layout.META, new Meta(0, 0, true, false, NEVER_RESTORED).encode()));
        assertRefused(
                "version 10 has created",
                new KvOperation.CreateColumnFamily("a"),
                put(state, Layout.family("a"), Layout.number(10)));
        KvStore deferring = MemoryStores.deferring(
                storeWith(put(state, Layout.PACKED_META, new PackedMeta(UPGRADED, 0, 3, 4).encode())));
        assertViolates("packs end at version 3", () -> new VersionedStore(deferring));
        assertRefused("ends at another version", put(state, Layout.history(4), pack(3)));
        assertRefused(
                "overlaps",
                put(
                        state,
                        Layout.PACKED_META,
                        new PackedMeta(new Meta(8, 0, false, false, NEVER_RESTORED), 0, 4, 0).encode()),
                put(state, Layout.history(3), pack(3)),
                put(state, Layout.history(4), pack(3, 4)));
        assertRefused(
                "after the group's time",
                put(
                        state,
                        Layout.session(1),
                        Layout.number(1_000).concat(Layout.number(5)).concat(Layout.number(0))));
        assertRefused("counts 2 with a deadline", put("~p.a.t", TableSummary.KEY, new TableSummary(1, 2, 5).encode()));
        assertRefused("has the next one at 5", put("~p.a.t", TableSummary.KEY, new TableSummary(1, 0, 5).encode()));
    }

    @Test
    void upgradedStateStoresNoExpiredHistory() {
        KvStore stale = storeWith(
                put(Layout.FAMILY, Layout.META, new Meta(5, 0, false, true, NEVER_RESTORED).encode()),
                put(Layout.FAMILY, Layout.history(4), RECORD.encode()));
        stale.read(view -> {
            history.load(view);
            return view;
        });
        assertViolates("1 expired versions", () -> history.finish(0, false, changes));
    }

    @Test
    void storeThatLosesItsPositionOrOutcomesIsDetected() throws IOException {
        List<PositionedCommand> tick =
                List.of(new PositionedCommand(1, new KvCommand(new KvCommand.Tick(), Optional.empty(), 0)));
        assertViolates("0 outcomes", () -> new VersionedStore(stubbed("apply", List.of())).apply(tick));
        assertViolates(
                "at position 0 instead of 1", () -> new VersionedStore(stubbed("appliedPosition", 0L)).apply(tick));
        store.skipTo(7);
        InputStream snapshot = MemoryStores.snapshotOf(store);
        assertViolates(
                "at position 0 instead of 7",
                () -> new VersionedStore(stubbed("appliedPosition", 0L)).restore(7, snapshot));
    }

    /** An empty store, one of whose methods does nothing but return a constant. */
    private static KvStore stubbed(String name, Object constant) {
        KvStore raw = MemoryStores.open();
        return (KvStore) Proxy.newProxyInstance(
                KvStore.class.getClassLoader(),
                new Class<?>[] {KvStore.class},
                (proxy, method, arguments) -> method.getName().equals(name) ? constant : method.invoke(raw, arguments));
    }

    private static Bytes pack(long... versions) {
        return HistoryPack.encode(LongStream.of(versions)
                .mapToObj(number -> new HistoryPack.Version(number, RECORD.encode(), IMAGES))
                .toList());
    }

    private static KvOperation put(String family, Bytes key, Bytes value) {
        return new KvOperation.Put(family, key, value);
    }

    private static void assertRefused(String message, KvOperation... records) {
        KvStore broken = storeWith(records);
        assertViolates(message, () -> new VersionedStore(broken));
    }

    /** A store at position 9 with the given records. */
    private static KvStore storeWith(KvOperation... records) {
        KvStore raw = MemoryStores.open();
        Stream<KvOperation> creations = Stream.of(Layout.FAMILY, "~p.a.t").map(KvOperation.CreateColumnFamily::new);
        raw.apply(Stream.concat(creations, Stream.of(records))
                .map(operation -> new PositionedOperation(9, operation))
                .toList());
        return raw;
    }
}
