package io.quorate.kv.state;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.program.Programs;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

class VersionedStoreRaceTest {
    private static final String FAMILY = "default";
    private static final Bytes KEY = Bytes.utf8("key");
    private static final Programs PROGRAMS = Programs.of();
    private static final int RESTORED = 7;

    /** The version whose value needs a new segment, and so replaces the window. */
    private static final int LARGE = 4;

    @RaceTest(
            @Planted(
                    in = VersionHistory.class,
                    right = "private volatile Window window",
                    wrong = "private Window window"))
    void aReadSeesAVersionOfItsOwnTime() {
        explore(40, () -> {
            VersionedStore store = storeAt(2);
            concurrently(
                    () -> {
                        put(store, 3);
                        put(store, LARGE);
                    },
                    () -> readPresent(store),
                    () -> readHistory(store));
        });
    }

    @RaceTest(
            @Planted(
                    in = StateWriter.class,
                    right = "store.read(this::load); queries.restoreEnded();",
                    wrong = "queries.restoreEnded(); store.read(this::load);"))
    void aReadDuringARestoreSeesOneOfTheTwoStates() throws IOException {
        byte[] snapshot = snapshot();
        explore(40, () -> {
            VersionedStore store = storeAt(2);
            concurrently(() -> store.restore(RESTORED, new ByteArrayInputStream(snapshot)), () -> readPresent(store));
        });
    }

    private static void readPresent(VersionedStore store) {
        long before = store.version();
        long point = number(store.get(FAMILY, KEY));
        long ranged = number(Optional.of(store.range(new RangeQuery(FAMILY, KEY, Optional.empty(), 1, false, false))
                .entries()
                .get(0)
                .value()));
        check(before <= point && point <= ranged && ranged <= store.version(), "neither stale nor early");
    }

    private static void readHistory(VersionedStore store) {
        store.appliedChanges(new ChangeQuery(FAMILY, KEY, 3))
                .ifPresent(page -> check(
                        page.changes().size() == page.throughVersion() - 2 && page.throughVersion() <= store.version(),
                        "a page has exactly the stored changes"));
        try {
            check(number(store.get(FAMILY, KEY, 2)) == 2, "an old version does not change");
        } catch (KvException e) {
            check(e.error() instanceof KvError.VersionTooOld, "or it is too old");
        }
    }

    /** A state that defers writes, and keeps one old version. */
    private static VersionedStore storeAt(long version) {

        VersionedStore store = new VersionedStore(new DeferringStore(), new KeptWindow(1, 1 << 20), PROGRAMS);
        apply(store, 1, new KvCommand.Run(VersionedStore.UPGRADE, List.of(), KvLimits.DEFAULT, List.of()));
        put(store, version);
        return store;
    }

    private static byte[] snapshot() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = storeAt(RESTORED).snapshot()) {
            snapshot.writeTo(out);
        }
        return out.toByteArray();
    }

    /** Each version writes its own number. */
    private static void put(VersionedStore store, long version) {
        byte[] value = new byte[version == LARGE ? 32 << 10 : 1];
        value[0] = (byte) version;
        apply(store, version, new KvCommand.Write(new KvOperation.Put(FAMILY, KEY, Bytes.wrap(value))));
    }

    private static long number(Optional<Bytes> value) {
        return value.orElseThrow().get(0);
    }

    private static void apply(VersionedStore store, long position, KvCommand.Action action) {
        store.apply(List.of(new PositionedCommand(position, new KvCommand(action, Optional.empty(), 0))));
    }
}
