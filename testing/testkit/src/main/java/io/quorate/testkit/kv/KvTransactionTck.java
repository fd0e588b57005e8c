package io.quorate.testkit.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.Mutation;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.StateDigest;
import io.quorate.kv.StoreSize;
import io.quorate.kv.Transaction;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.VersionedStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests versions and transactions on top of the store. */
abstract class KvTransactionTck extends KvVersionFixture {

    /** The number of operations in a comparison with the model, for a store in memory. */
    private static final int OPERATIONS = Integer.getInteger("quorate.kv.operations", 60_000);

    /** The fraction of {@link #OPERATIONS} to run. Override it to run fewer on a slow store. */
    protected double operationsShare() {
        return 1;
    }

    /**
     * Three replicas: one runs all the time, one is restarted again and again, one is restored again and again from the
     * snapshot of another. Their outcomes and contents equal those of the model.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void outcomesAreThoseOfAModelOnOldRestartedAndRestoredReplicas(long seed) throws IOException {
        Random random = new Random(seed);
        TransactionWorkload workload = new TransactionWorkload(seed, SMALL.versionsMax());
        int operations = (int) (OPERATIONS * operationsShare() / 4);
        KvStore[] stores = {open("old"), open("restarted"), open("restored")};
        VersionedStore old = new VersionedStore(stores[0], SMALL);
        VersionedStore restarted = new VersionedStore(stores[1], SMALL);
        VersionedStore restored = new VersionedStore(stores[2], SMALL);
        for (int done = 0; done < operations; ) {
            List<PositionedCommand> commands = workload.commands(old);
            done += commands.size();
            List<KvOutcome> expected = workload.expected(commands);

            assertThat(old.apply(commands)).isEqualTo(expected);
            assertThat(restarted.apply(commands)).isEqualTo(expected);
            for (int i = 0; i < commands.size(); i++) {
                assertThat(restored.apply(commands.subList(i, i + 1))).isEqualTo(expected.subList(i, i + 1));
            }
            workload.compare(old);
            if (random.nextInt(30) == 0) {
                restarted = new VersionedStore(stores[1], SMALL);
            }
            if (random.nextInt(operations / 8) < commands.size()) {
                assertThat(restarted.digest()).isEqualTo(old.digest());
                assertThat(restored.digest()).isEqualTo(old.digest());
                restored.restore(old.appliedPosition(), new ByteArrayInputStream(written(stores[0])));
                if (provider().survivesProcess()) {
                    stores[1].close();
                    stores[1] = open("restarted");
                    restarted = new VersionedStore(stores[1], SMALL);
                }
            }
        }
        workload.assertMeaningful(operations);
    }

    @Test
    void historyLooksTheSameAsInTheReferenceStore() throws IOException {
        TransactionWorkload workload = new TransactionWorkload(1, SMALL.versionsMax());
        KvStore store = open("a");
        KvStore reference = openReference();
        VersionedStore versions = new VersionedStore(store, SMALL);
        VersionedStore expected = new VersionedStore(reference, SMALL);
        for (int batch = 0; batch < 50; batch++) {
            List<PositionedCommand> commands = workload.commands(expected);
            assertThat(versions.apply(commands)).isEqualTo(workload.expected(commands));
            expected.apply(commands);
        }

        StateDigest digest = reference.digest();
        assertThat(store.digest()).isEqualTo(digest);
        reference.restore(store.appliedPosition(), new ByteArrayInputStream(written(store)));
        assertThat(reference.digest()).as("the digest of its snapshot").isEqualTo(digest);
    }

    @Test
    void phantomConflicts() {
        VersionedStore store = store("a", SMALL);
        set(store, "d", "1");
        long read = store.appliedPosition();
        KeyRange empty = range("a", "c");

        set(store, "b", "new");

        assertRejected(commit(store, read, List.of(empty), put("x")), new KvError.Conflict(read, read + 1));
        assertThat(store.get(MAIN, Bytes.utf8("x"))).isEmpty();
        assertThat(commit(store, read, List.of(range("c", "z")), put("x"))).isInstanceOf(KvOutcome.Done.class);
        assertThat(store.stats().committed()).isOne();
        assertThat(store.stats().aborted()).isOne();
        assertThat(store.stats().size().keys()).isPositive();
    }

    @Test
    void conflictsAreThoseOfTheTable() {
        VersionedStore store = store("a", SMALL);
        set(store, "k", "1");
        long read = store.appliedPosition();
        KeyRange k = KeyRange.point(MAIN, Bytes.utf8("k"));
        KeyRange other = KeyRange.point(MAIN, Bytes.utf8("other"));

        // Declaring a write conflict on a key makes earlier reads of it conflict, even though
        // nothing is written.
        assertDone(apply(store, new Transaction(OptionalLong.of(read), List.of(), List.of(k), List.of())));
        long noted = store.appliedPosition();
        assertRejected(commit(store, read, List.of(k)), new KvError.Conflict(read, noted));
        assertDone(commit(store, noted, List.of(k)));
        // A transaction that read nothing commits at an old version, and its write conflicts
        // with earlier reads of that key only.
        assertDone(commit(store, read, List.of(), put("k")));
        long written = store.appliedPosition();
        assertRejected(commit(store, noted, List.of(k)), new KvError.Conflict(noted, written));
        assertDone(commit(store, noted, List.of(other)));
        // Deleting an absent key counts as a write, so it conflicts with an earlier read of that
        // key.
        assertDone(apply(store, Transaction.blind(new Mutation.Delete(MAIN, Bytes.utf8("other")))));
        assertRejected(commit(store, written, List.of(other)), new KvError.Conflict(written, written + 3));
        // A read of an empty range conflicts with nothing.
        assertDone(commit(store, read, List.of(range("k", "k"))));
        // A rejected transaction writes nothing.
        long now = store.appliedPosition();
        assertThat(commit(store, read, List.of(k), put("y"))).isInstanceOf(KvOutcome.Rejected.class);
        assertDone(commit(store, now, List.of(KeyRange.all(MAIN))));
    }

    @Test
    void transactionThatCannotBeDoneChangesNothing() {
        VersionedStore store = store("a", SMALL);
        set(store, "k", "1");
        Mutation good = new Mutation.Put(MAIN, Bytes.utf8("k"), Bytes.utf8("2"));

        assertRejected(
                apply(store, Transaction.blind(good, new Mutation.Put("nosuch", Bytes.utf8("k"), Bytes.EMPTY))),
                new KvError.UnknownColumnFamily("nosuch"));
        assertRejected(
                apply(store, Transaction.blind(good, new Mutation.Delete(MAIN, Bytes.EMPTY))), new KvError.EmptyKey());
        assertRejected(
                commit(store, store.appliedPosition() + 1, List.of(KeyRange.all(MAIN)), good),
                new KvError.VersionAhead(4, 3));

        assertThat(store.get(MAIN, Bytes.utf8("k"))).contains(Bytes.utf8("1"));
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 0, 1})
    void versionBelowTheWindowIsTooOld(long above) {
        VersionedStore store = store("a", SMALL);
        set(store, "k", "old");
        for (int i = 0; i < 100; i++) {
            set(store, "other", Integer.toString(i));
        }
        long oldest = store.stats().oldestVersion();
        assertThat(oldest).isEqualTo(store.appliedPosition() - SMALL.versionsMax());
        KeyRange k = KeyRange.point(MAIN, Bytes.utf8("k"));

        if (above < 0) {
            assertThatThrownBy(() -> store.get(MAIN, Bytes.utf8("k"), oldest + above))
                    .isInstanceOfSatisfying(
                            KvException.class,
                            e -> assertThat(e.error()).isEqualTo(new KvError.VersionTooOld(oldest + above, oldest)));
        } else {
            assertThat(store.get(MAIN, Bytes.utf8("k"), oldest + above)).contains(Bytes.utf8("old"));
        }
        // The commit takes a version itself, which moves the oldest readable version up by one.
        KvOutcome outcome = commit(store, oldest + 1 + above, List.of(k), put("x"));
        if (above < 0) {
            assertRejected(outcome, new KvError.VersionTooOld(oldest, oldest + 1));
        } else {
            assertDone(outcome);
        }
    }

    @Test
    void whatIsReplacedIsKeptUpToTheBytesOfTheWindowAndThenGoes() {
        KeptWindow window = new KeptWindow(1_000_000, 100_000);
        VersionedStore store = store("a", window);
        for (int i = 0; i < 400; i++) {
            set(store, "k" + i % 3, "x".repeat(1_000) + i);
            assertThat(store.stats().historyBytes()).isLessThanOrEqualTo(103_000);
        }
        long oldest = store.stats().oldestVersion();
        assertThat(oldest).isBetween(250L, 399L);
        for (long version = oldest; version <= 400; version++) {
            assertThat(store.get(MAIN, Bytes.utf8("k0"), version).orElseThrow().toUtf8())
                    .endsWith("x" + (version - 1) / 3 * 3);
        }
        assertThat(store.stats().historyVersions()).isLessThan(150);
    }

    @Test
    void onceNobodyMayReadThemOldVersionsLeaveNothingBehind() {
        VersionedStore store = store("a", SMALL);
        VersionedStore fresh = store("b", SMALL);
        for (int i = 0; i < 300; i++) {
            set(store, "k" + i % 7, "v" + i);
        }
        for (int i = 0; i < 7; i++) {
            delete(store, "k" + i);
        }
        fresh.skipTo(store.appliedPosition());
        for (int i = 0; i < 60; i++) {
            set(store, "same", "v");
            set(fresh, "same", "v");
        }

        assertThat(store.digest()).isEqualTo(fresh.digest());
        StoreSize estimated = fresh.stats().size();
        assertThat(store.stats().withSize(estimated)).isEqualTo(fresh.stats().withSize(estimated));
    }

    @Test
    void versionstampsAreTheVersionAndThePlaceInTheTransaction() {
        VersionedStore store = store("a", SMALL);
        set(store, "k", "1");
        Bytes key = Bytes.utf8("log/0123456789");

        assertDone(apply(
                store,
                Transaction.blind(
                        new Mutation.PutStampedKey(MAIN, key, Bytes.utf8("a")),
                        new Mutation.PutStampedKey(MAIN, key, Bytes.utf8("b")),
                        new Mutation.PutStampedValue(MAIN, Bytes.utf8("k"), key))));

        String version = "0000000000000002";
        assertThat(all(store, "log/"))
                .containsExactly("6c6f672f" + version + "0000=61", "6c6f672f" + version + "0001=62");
        assertThat(store.get(MAIN, Bytes.utf8("k")).orElseThrow().toHex()).isEqualTo("6c6f672f" + version + "0002");
        assertThatThrownBy(() -> new Mutation.PutStampedKey(MAIN, Bytes.utf8("012345678"), Bytes.EMPTY))
                .isInstanceOf(KvException.class)
                .satisfies(mentions("at least 10 bytes, not 9"));
    }

    private static List<String> all(VersionedStore store, String prefix) {
        return store
                .range(new RangeQuery(
                        MAIN, Bytes.utf8(prefix), RangeQuery.afterPrefix(Bytes.utf8(prefix)), 100, false, false))
                .entries()
                .stream()
                .map(entry -> entry.key().toHex() + "=" + entry.value().toHex())
                .toList();
    }

    @Test
    void recreatedColumnFamilyHasNoHistory() {
        VersionedStore store = store("a", SMALL);
        applyOne(store, new KvCommand.Write(create("b")));
        applyOne(store, new KvCommand.Write(put("b", "k", "first")));
        applyOne(store, new KvCommand.Write(drop("b")));
        applyOne(store, new KvCommand.Write(create("b")));
        applyOne(store, new KvCommand.Write(put("b", "k", "second")));

        assertThatThrownBy(() -> store.get("b", Bytes.utf8("k"), 3)).isInstanceOf(KvException.class);
        assertThat(store.get("b", Bytes.utf8("k"), 4)).isEmpty();
        assertThat(store.get("b", Bytes.utf8("k"), 5)).contains(Bytes.utf8("second"));
        assertRejected(
                commit(store, 3, List.of(KeyRange.point("b", Bytes.utf8("unwritten")))), new KvError.Conflict(3, 4));
    }

    @Test
    void nothingHiddenIsSeenOrWritten() {
        VersionedStore store = store("a", SMALL);
        set(store, "k", "1");

        assertThat(store.columnFamilies()).containsExactly(MAIN);
        assertThatThrownBy(() -> store.get("~state", Bytes.utf8("m"))).isInstanceOf(KvException.class);
        assertRejected(
                applyOne(store, new KvCommand.Write(put("~state", "m", "x"))),
                new KvError.UnknownColumnFamily("~state"));
        assertRejected(applyOne(store, new KvCommand.Write(drop("~state"))), new KvError.UnknownColumnFamily("~state"));
        assertThat(applyOne(store, new KvCommand.Write(create("~mine")))).isInstanceOf(KvOutcome.Rejected.class);
    }

    @Test
    void storeWithoutVersionsIsRefused() {
        KvStore store = open("a");
        apply(store, put(MAIN, "k", "v"));

        assertThatThrownBy(() -> new VersionedStore(store))
                .isInstanceOf(IllegalStateException.class)
                .satisfies(mentions("not written with versions"));
    }

    @Test
    void snapshotOfAStoreWithoutVersionsIsRefused() {
        KvStore plain = open("a");
        apply(plain, put(MAIN, "k", "v"));
        VersionedStore store = store("b", SMALL);
        set(store, "k", "1");
        assertThatThrownBy(() -> store.restore(1, new ByteArrayInputStream(written(plain))))
                .isInstanceOf(IllegalStateException.class);
    }

    private static void delete(VersionedStore store, String key) {
        KvOperation delete = delete(MAIN, key);
        assertDone(applyOne(store, new KvCommand.Write(delete)));
    }

    private static KeyRange range(String begin, String end) {
        return new KeyRange(MAIN, Bytes.utf8(begin), Optional.of(Bytes.utf8(end)));
    }

    private static KvOutcome commit(
            VersionedStore store, long readVersion, List<KeyRange> reads, Mutation... mutations) {
        return apply(store, new Transaction(OptionalLong.of(readVersion), reads, List.of(), List.of(mutations)));
    }

    private static KvOutcome apply(VersionedStore store, Transaction transaction) {
        return applyOne(store, new KvCommand.Commit(transaction));
    }
}
