package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.kv.KeyRange;
import io.quorate.kv.ProgramId;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;

/** The encodings of the records in the hidden column families. */
@PropertyDefaults(tries = 300)
class StoredRecordsTest {

    private static final String SEED = "1";

    /** Few different bytes, so that keys share prefixes and contain zeros. */
    @Provide
    Arbitrary<Bytes> bytes() {
        return Arbitraries.of((byte) 0, (byte) 1, (byte) 'a', (byte) 0xFF)
                .array(byte[].class)
                .ofMaxSize(6)
                .map(Bytes::copyOf);
    }

    @Provide
    Arbitrary<Long> numbers() {
        return Arbitraries.longs().greaterOrEqual(0);
    }

    @Provide
    Arbitrary<VersionRecord> records() {
        Arbitrary<String> families = Arbitraries.of("default", "a", "x".repeat(64));
        Arbitrary<KeyRange> ranges = Combinators.combine(families, bytes(), bytes().optional())
                .as((family, begin, more) -> new KeyRange(family, begin, more.map(begin::concat)));
        return Combinators.combine(
                        Combinators.combine(families, numbers(), bytes())
                                .as(VersionRecord.WrittenKey::new)
                                .list()
                                .ofMaxSize(3),
                        ranges.list().ofMaxSize(3),
                        numbers())
                .as(VersionRecord::new);
    }

    @Provide
    Arbitrary<List<HistoryPack.Version>> packs() {
        return Combinators.combine(
                        Arbitraries.longs().between(1, 20),
                        records().map(VersionRecord::encode),
                        bytes().list().ofMaxSize(3))
                .as(HistoryPack.Version::new)
                .list()
                .ofMinSize(1)
                .ofMaxSize(4);
    }

    @Provide
    Arbitrary<PackedMeta> metadata() {
        Arbitrary<Boolean> flags = Arbitraries.of(false, true);
        Arbitrary<Numbering> numberings = Arbitraries.oneOf(
                Arbitraries.just(Numbering.NEVER_RESTORED),
                Combinators.combine(numbers(), numbers(), flags).as(Numbering::new));
        Arbitrary<Meta> common = Combinators.combine(numbers(), numbers(), flags, flags, numberings)
                .as(Meta::new);
        return Combinators.combine(common, numbers(), numbers(), numbers()).as(PackedMeta::new);
    }

    @Property(seed = SEED)
    void historyRecordSurvivesARoundTripAndIsNoPack(@ForAll("records") VersionRecord record) {
        assertThat(VersionRecord.decode(record.encode())).isEqualTo(record);
        assertThat(HistoryPack.isPack(record.encode())).isFalse();
    }

    @Property(seed = SEED, tries = 30)
    void damagedHistoryRecordIsAnotherOneOrAnIoError(@ForAll("records") VersionRecord record) {
        Bytes encoded = record.encode();
        for (int size = 0; size < encoded.size(); size++) {
            Bytes cut = encoded.slice(0, size);
            assertThatThrownBy(() -> VersionRecord.decode(cut)).isInstanceOf(UncheckedIOException.class);
        }
        assertDecodedOrIoError(encoded, VersionRecord::decode);
    }

    @Property(seed = SEED)
    void packYieldsItsVersionsAboveAGivenOne(
            @ForAll("packs") List<HistoryPack.Version> versions, @ForAll @LongRange(max = 20) long after) {
        Bytes pack = HistoryPack.encode(versions);
        assertThat(HistoryPack.isPack(pack)).isTrue();
        assertThat(HistoryPack.decode(pack, after))
                .isEqualTo(versions.stream()
                        .filter(version -> version.number() > after)
                        .toList());
    }

    @Property(seed = SEED, tries = 20)
    void damagedPackIsAnotherOneOrAnIoError(@ForAll("packs") List<HistoryPack.Version> versions) {
        Bytes pack = HistoryPack.encode(versions);
        assertThatThrownBy(() -> HistoryPack.decode(pack.slice(0, pack.size() - 1), 0))
                .isInstanceOf(UncheckedIOException.class);
        assertDecodedOrIoError(pack, damaged -> HistoryPack.decode(damaged, 0));
    }

    private static void assertDecodedOrIoError(Bytes encoded, Consumer<Bytes> decoder) {
        for (int at = 0; at < encoded.size(); at++) {
            for (int flipped : new int[] {0x01, 0x7F, 0x80}) {
                byte[] damaged = encoded.toByteArray();
                damaged[at] ^= (byte) flipped;
                Throwable thrown = catchThrowable(() -> decoder.accept(Bytes.wrap(damaged)));
                if (thrown != null) {
                    assertThat(thrown).isInstanceOf(UncheckedIOException.class);
                }
            }
        }
    }

    @Property(seed = SEED)
    void metadataSurvivesARoundTrip(@ForAll("metadata") PackedMeta meta) {
        assertThat(PackedMeta.decode(meta.encode())).isEqualTo(meta);
        assertThat(Meta.decode(meta.common().encode())).isEqualTo(meta.common());
    }

    @Property(seed = SEED)
    void metadataOfAnotherSizeOrFormatIsRefused(
            @ForAll("metadata") PackedMeta meta,
            @ForAll @IntRange(min = 4, max = 7) int bit,
            @ForAll @IntRange(max = 16) int size) {
        Bytes common = meta.common().encode();
        byte[] newer = common.toByteArray();
        newer[0] |= (byte) (1 << bit);
        for (Bytes bad : List.of(Bytes.wrap(newer), common.slice(0, size), common.concat(common))) {
            assertThatThrownBy(() -> Meta.decode(bad)).isInstanceOf(IllegalStateException.class);
        }
        for (Bytes bad : List.of(meta.encode().slice(0, size), meta.encode().concat(common))) {
            assertThatThrownBy(() -> PackedMeta.decode(bad)).isInstanceOf(IllegalStateException.class);
        }
    }

    @Property(seed = SEED)
    void programUseSurvivesARoundTripUnlessItIsCut(
            @ForAll @IntRange(min = 1) int version,
            @ForAll @Size(max = 7) List<@IntRange(min = 1, max = 99) Integer> members) {
        ProgramUse use = new ProgramUse(
                new ProgramId("p", version), members.stream().map(NodeId::of).toList());
        Bytes encoded = use.encode();
        assertThat(ProgramUse.decode("p", encoded)).isEqualTo(use);
        assertThatThrownBy(() -> ProgramUse.decode("p", encoded.slice(0, encoded.size() - 1)))
                .isInstanceOf(BufferUnderflowException.class);
    }

    @Property(seed = SEED)
    void tableSummarySurvivesARoundTripUnlessItIsCut(
            @ForAll long size, @ForAll long withDeadline, @ForAll long next, @ForAll @IntRange(max = 23) int cut) {
        TableSummary summary = new TableSummary(size, withDeadline, next);
        assertThat(TableSummary.decode(Optional.of(summary.encode()))).isEqualTo(summary);
        assertThatThrownBy(
                        () -> TableSummary.decode(Optional.of(summary.encode().slice(0, cut))))
                .isInstanceOf(BufferUnderflowException.class);
    }

    @Property(seed = SEED)
    void imageSurvivesARoundTrip(@ForAll Optional<@From("bytes") Bytes> value) {
        assertThat(Layout.valueOf(Layout.image(value))).isEqualTo(value);
        assertThat(Layout.image(value).size()).isEqualTo(Layout.imageSize(value));
    }

    @Property(seed = SEED, tries = 1_000)
    void beforeImagesSortByKeyAndThenByVersion(
            @ForAll("bytes") Bytes key,
            @ForAll("numbers") long version,
            @ForAll("bytes") Bytes otherKey,
            @ForAll("numbers") long otherVersion) {
        int expected = key.equals(otherKey) ? Long.compare(version, otherVersion) : key.compareTo(otherKey);
        int actual = Layout.before(3, key, version).compareTo(Layout.before(3, otherKey, otherVersion));
        assertThat(Integer.signum(actual)).isEqualTo(Integer.signum(expected));
    }
}
