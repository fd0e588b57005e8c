package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.RangeQuery;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A store that packs its history, beside one that does not. */
class HistoryPackTest {

    private static final String MAIN = KvStore.DEFAULT_COLUMN_FAMILY;
    private static final KeptWindow WINDOW = new KeptWindow(60, 200_000);

    private final KvStore raw = MemoryStores.open();
    private final KvStore packing = MemoryStores.packing(raw);
    private long position;

    private PositionedCommand put(int key, int valueBytes) {
        byte[] value = new byte[valueBytes];
        Arrays.fill(value, (byte) ++position);
        KvOperation put = new KvOperation.Put(MAIN, key(key), Bytes.wrap(value));
        return new PositionedCommand(position, new KvCommand(new KvCommand.Write(put), Optional.empty(), 7));
    }

    private static Bytes key(int number) {
        return Bytes.utf8("k" + number);
    }

    private List<PositionedCommand> puts(int count, int valueBytes) {
        return Stream.generate(() -> put(1, valueBytes)).limit(count).toList();
    }

    private List<KvEntry> stored(Bytes prefix) {
        List<KvEntry> entries = new ArrayList<>();
        return raw.read(view -> {
            StateRecords.forEach(view, prefix, (key, value) -> entries.add(new KvEntry(key, value)));
            return entries;
        });
    }

    @Test
    void theFormatStaysAsItIs() {
        new VersionedStore(packing).apply(puts(2, 1));

        String keys = "00000001" + "000764656661756c74" + "0000000000000000" + "000000026b31" + "00000000";
        assertThat(stored(Bytes.EMPTY))
                .map(entry -> entry.key().toHex() + "=" + entry.value().toHex())
                .containsExactly(
                        "61=%016x%016x01%016x%016x".formatted(0, 2, 0, 7),
                        "68%016x=ff".formatted(2)
                                + "%016x00000027%016x%s000000010000000100".formatted(1, 1, keys)
                                + "%016x00000027%016x%s00000001000000020101".formatted(2, 2, keys),
                        "6d=02");
    }

    @Test
    void aPackIsDeletedWithItsLastVersionAlsoAfterRestarts() {
        for (int batch = 0; batch < 10; batch++) {
            new VersionedStore(packing, WINDOW).apply(puts(25, 1));
        }

        assertThat(stored(Layout.HISTORY))
                .map(entry -> Layout.number(entry.key(), 0))
                .containsExactly(200L, 225L, 250L);
    }

    @Test
    void packsAreBoundedInSizeAlsoAfterRestarts() {
        new VersionedStore(packing).apply(puts(1_000, 20_000));
        new VersionedStore(packing).apply(puts(1_000, 20_000));

        int packedBytes = stored(Layout.HISTORY).stream()
                .map(KvEntry::value)
                .filter(HistoryPack::isPack)
                .mapToInt(Bytes::size)
                .sum();
        assertThat(packedBytes).isBetween(31 << 20, 32 << 20);
    }

    @Test
    void deletedPacksFreeCapacityForNewOnes() {
        new VersionedStore(packing, WINDOW).apply(puts(2_000, 20_000));

        assertThat(stored(Layout.HISTORY)).isNotEmpty().allMatch(entry -> HistoryPack.isPack(entry.value()));
    }

    /** The store begins without packs, and large values keep getting entries of their own. */
    @Test
    void bothFormsTogetherReadLikeOne() {
        Random random = new Random(1);
        VersionedStore plain = new VersionedStore(MemoryStores.open(), WINDOW);
        VersionedStore mixed = new VersionedStore(raw, WINDOW);
        for (int batch = 1; batch <= 200; batch++) {
            if (batch % 15 == 0) {
                mixed = new VersionedStore(packing, WINDOW);
            }
            List<PositionedCommand> commands = Stream.generate(
                            () -> put(random.nextInt(4), random.nextInt(12) == 0 ? 40_000 : random.nextInt(3)))
                    .limit(1 + random.nextInt(batch % 10 == 0 ? 150 : 10))
                    .toList();
            assertThat(mixed.apply(commands)).isEqualTo(plain.apply(commands));
            assertThat(mixed.digest()).isEqualTo(plain.digest());
            assertSameAt(random.nextLong(plain.stats().oldestVersion(), position + 1), mixed, plain);
        }
    }

    private static void assertSameAt(long version, VersionedStore mixed, VersionedStore plain) {
        RangeQuery all = new RangeQuery(MAIN, Bytes.EMPTY, Optional.empty(), 10, false, false);
        ChangeQuery since = new ChangeQuery(MAIN, Bytes.EMPTY, version + 1);
        assertThat(mixed.get(MAIN, key(1), version)).isEqualTo(plain.get(MAIN, key(1), version));
        assertThat(mixed.range(all, version)).isEqualTo(plain.range(all, version));
        assertThat(mixed.changes(since)).isEqualTo(plain.changes(since));
    }

    @Test
    void anOlderViewIgnoresLaterWritesInTheWindow() {
        KvStore older = MemoryStores.packing(MemoryStores.open());
        List<PositionedCommand> common = List.of(put(1, 40_000), put(2, 1));
        new VersionedStore(older).apply(common);
        new VersionedStore(packing).apply(common);
        new VersionedStore(packing).apply(puts(2, 1));
        Window later = packing.read(Window::load);

        for (KvStore store : List.of(packing, older)) {
            Optional<Bytes> value = store.read(view -> new StateView(view, StateRecords.packedMeta(view), later)
                    .at(MAIN, 1)
                    .get(key(1)));
            assertThat(value.map(Bytes::size)).contains(40_000);
        }
    }
}
