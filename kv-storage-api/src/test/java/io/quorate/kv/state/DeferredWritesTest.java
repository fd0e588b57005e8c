package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.Mutation;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.ProgramId;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.StateDigest;
import io.quorate.kv.StoreSize;
import io.quorate.kv.Transaction;
import io.quorate.kv.program.TimeToLive;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store that defers writes, beside one that stores each at once with its before-image. */
@Tag("slow")
class DeferredWritesTest {

    private static final String MAIN = KvStore.DEFAULT_COLUMN_FAMILY;
    private static final int STRIDE = Boolean.getBoolean("quorate.soak") ? 1 : 8;
    private static final KeptWindow WINDOW = new KeptWindow(40, 12_000);
    private static final KvCommand.Action UPGRADE = run(VersionedStore.UPGRADE, List.of());
    private static final RangeQuery ALL = new RangeQuery(MAIN, Bytes.EMPTY, Optional.empty(), 1_000, false, false);

    private Consumer<String> beforeStoreCall = method -> {};
    private final KvStore raw = MemoryStores.open();
    private final KvStore store =
            MemoryStores.observed(MemoryStores.deferring(raw), method -> beforeStoreCall.accept(method));
    private long position;

    private static KvCommand.Action run(ProgramId program, List<Bytes> arguments) {
        return new KvCommand.Run(program, arguments, KvLimits.DEFAULT, List.of());
    }

    private static KvCommand.Action put(int key, Bytes value) {
        return new KvCommand.Write(new KvOperation.Put(MAIN, Layout.number(key), value));
    }

    private void apply(VersionedStore versions, Stream<KvCommand.Action> actions) {
        versions.apply(actions.map(
                        action -> new PositionedCommand(++position, new KvCommand(action, Optional.empty(), 0)))
                .toList());
    }

    private VersionedStore upgraded(KeptWindow window) {
        VersionedStore versions = new VersionedStore(store, window);
        apply(versions, Stream.of(UPGRADE));
        return versions;
    }

    /** The hashes pin the upgraded format: all later builds must reach the same states. */
    @ParameterizedTest
    @CsvSource({
        "1, 3dccc3a",
        "2, c312eb30",
        "3, 7a08a43b",
        "4, 22d801bc",
        "5, 3f182acc",
        "6, 7e206174",
        "7, 77373d4f",
        "8, 43d18d45"
    })
    void outcomesReadsAndDigestsAreThoseOfAPlainStore(long seed, String expected) throws IOException {
        RandomCommands random = new RandomCommands(seed);
        VersionedStore plain = new VersionedStore(MemoryStores.open(), WINDOW);
        VersionedStore packing = new VersionedStore(MemoryStores.packing(MemoryStores.open()), WINDOW);
        VersionedStore deferring = new VersionedStore(store, WINDOW);
        int chain = 0;
        for (int batch = 0; batch < 300; batch++) {
            List<PositionedCommand> commands = new ArrayList<>(random.next(batch % 10 == 0 ? 60 : 8));
            if (batch == 5 * seed || batch == 200) {
                commands.add(random.next(UPGRADE));
            }
            commands.add(random.next(
                    random.once(2)
                            ? new KvCommand.Tick()
                            : run(
                                    TimeToLive.ID,
                                    TimeToLive.put(random.family(), random.key(), Layout.number(batch), 500)
                                            .arguments())));
            commands.addAll(random.next(4));
            List<KvOutcome> outcomes = plain.apply(commands);
            StateDigest digest = plain.digest();

            for (VersionedStore other : List.of(packing, deferring)) {
                assertThat(other.apply(commands)).isEqualTo(outcomes);
                assertThat(other.digest()).isEqualTo(digest);
            }
            if (random.once(15)) {
                deferring = new VersionedStore(store, WINDOW);
            } else if (random.once(15)) {
                deferring.restore(plain.appliedPosition(), MemoryStores.snapshotOf(store));
            }
            assertSameReads(random, deferring, plain);
            chain = 31 * chain + digest.hash().toHex().hashCode();
        }
        assertThat(Integer.toHexString(chain)).isEqualTo(expected);
    }

    private static void assertSameReads(RandomCommands random, VersionedStore one, VersionedStore other) {
        assertThat(one.stats().size()).isEqualTo(other.stats().size());
        for (long version = other.stats().oldestVersion() - 1; version <= other.appliedPosition(); version++) {
            long at = version;
            Bytes key = random.key();
            KeyRange range = random.range();
            String family = range.columnFamily();
            RangeQuery query = new RangeQuery(family, range.begin(), range.end(), 7, random.once(2), false);
            if (!isCompared(at, other)) {
                continue;
            }
            List<Function<VersionedStore, Object>> reads = List.of(
                    versions -> versions.get(family, key),
                    versions -> versions.get(family, key, at),
                    versions -> versions.range(query),
                    versions -> versions.range(query, at),
                    versions -> versions.programs().query(TimeToLive.left(family, key), KvLimits.DEFAULT, 0),
                    versions -> versions.changes(new ChangeQuery(family, Bytes.EMPTY, at + 1)));
            reads.forEach(read -> assertThat(result(read, one)).isEqualTo(result(read, other)));
            ChangeQuery live = new ChangeQuery(family, Bytes.EMPTY, Math.max(1, at + 1));
            one.appliedChanges(live).ifPresent(page -> assertThat(page).isEqualTo(other.changes(live)));
        }
    }

    /** The ends of the window are always compared, and some of the versions between them. */
    private static boolean isCompared(long version, VersionedStore versions) {
        return version <= versions.stats().oldestVersion() || (versions.appliedPosition() - version) % STRIDE == 0;
    }

    private static Object result(Function<VersionedStore, Object> read, VersionedStore versions) {
        try {
            return read.apply(versions);
        } catch (KvException e) {
            return e.error();
        }
    }

    @Test
    void aPutReadsNothingEvenWhenOthersLeaveTheWindow() {
        VersionedStore versions = upgraded(WINDOW);
        Set<String> calls = new HashSet<>();
        beforeStoreCall = calls::add;

        for (int round = 0; round < 3; round++) {
            apply(versions, IntStream.range(0, 100).mapToObj(key -> put(key, Layout.number(position))));
        }

        assertThat(calls).containsOnly("apply", "appliedPosition");
        assertThat(raw.size(MAIN).keys()).isEqualTo(100);
    }

    @Test
    void deletedValuesLeaveTheStoreOnceTheyOutweighTheWindow() {
        VersionedStore versions = upgraded(WINDOW);
        apply(versions, IntStream.range(0, 20).mapToObj(key -> put(key, Bytes.wrap(new byte[5_000]))));

        apply(
                versions,
                IntStream.range(0, 20)
                        .mapToObj(key -> new KvCommand.Write(new KvOperation.Delete(MAIN, Layout.number(key)))));

        assertThat(raw.size(MAIN).keys()).isEqualTo(3);
    }

    @Test
    void aWriteIsNotReadBeforeItIsStoredNorAfterTheStoreFailed() {
        for (int stored = 0; stored < 2; stored++) {
            VersionedStore versions = upgraded(WINDOW);
            apply(versions, Stream.of(put(1, Bytes.utf8("old"))).limit(stored));
            Optional<Bytes> old = versions.get(MAIN, Layout.number(1));
            RangeResult all = versions.range(ALL);
            beforeStoreCall = method -> {
                if (method.equals("apply")) {
                    throw new IllegalStateException("disk full");
                }
            };

            assertThatThrownBy(() -> apply(versions, Stream.of(put(1, Bytes.utf8("new")))))
                    .hasMessage("disk full");

            assertThat(versions.get(MAIN, Layout.number(1))).isEqualTo(old);
            assertThat(versions.range(ALL)).isEqualTo(all);
            assertThat(versions.changes(new ChangeQuery(MAIN, Bytes.EMPTY, 1)).changes())
                    .hasSize(stored);
            assertThat(versions.appliedChanges(new ChangeQuery(MAIN, Bytes.EMPTY, 1))
                            .orElseThrow()
                            .changes())
                    .hasSize(stored);
            beforeStoreCall = method -> {};
        }
    }

    @Test
    void theOldWindowHidesNothingOfARestoredState() throws IOException {
        VersionedStore versions = upgraded(WINDOW);
        apply(versions, Stream.of(put(1, Bytes.utf8("old"))));
        KvStore ahead = MemoryStores.open();
        apply(new VersionedStore(ahead), Stream.of(put(1, Bytes.utf8("new"))));
        List<Object> whileLoading = new ArrayList<>();
        beforeStoreCall = method -> {
            if (method.equals("read")) {
                beforeStoreCall = next -> {};
                whileLoading.add(versions.get(MAIN, Layout.number(1)).orElseThrow());
                whileLoading.add(versions.get(MAIN, Layout.number(1), position).orElseThrow());
            }
        };

        versions.restore(position, MemoryStores.snapshotOf(ahead));

        assertThat(whileLoading).containsExactly(Bytes.utf8("new"), Bytes.utf8("new"));
    }

    /** Each transaction gives all keys its version, and the window turns over many times. */
    @Test
    void readersBesideTheWriterSeeWholeVersionsThatNeverGoBack() {
        VersionedStore versions = upgraded(new KeptWindow(3, Long.MAX_VALUE));
        Supplier<KvCommand.Action> all = () -> new KvCommand.Commit(Transaction.blind(IntStream.range(0, 20)
                .mapToObj(key -> new Mutation.Put(
                        MAIN, Layout.number(key), Layout.number(position).concat(Bytes.wrap(new byte[20_000]))))
                .toArray(Mutation[]::new)));
        apply(versions, Stream.of(all.get()));
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() ->
                IntStream.range(0, 200).forEach(i -> apply(versions, Stream.of(all.get()))));

        long seen = 0;
        do {
            List<Long> page = versions.range(ALL).entries().stream()
                    .map(entry -> Layout.number(entry.value(), 0))
                    .toList();
            assertThat(page).hasSize(20).containsOnly(page.get(0));
            assertThat(page.get(0)).isGreaterThanOrEqualTo(seen);
            seen = Layout.number(versions.get(MAIN, Layout.number(19)).orElseThrow(), 0);
            assertThat(seen).isGreaterThanOrEqualTo(page.get(0));
        } while (!writer.isDone());
        writer.join();
    }

    @Test
    void theSizeOfManyDeferredKeysIsEstimated() {
        VersionedStore versions = upgraded(KeptWindow.DEFAULT);

        apply(versions, IntStream.range(0, 30_000).mapToObj(key -> put(key, Bytes.EMPTY)));
        assertThat(versions.stats().size()).isEqualTo(new StoreSize(30_000, 240_000));

        apply(versions, IntStream.range(0, 40_000).mapToObj(key -> put(key, Bytes.EMPTY)));
        assertThat(versions.stats().size().keys()).isBetween(39_500L, 40_500L);
    }
}
