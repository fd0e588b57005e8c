package io.quorate.kv.resp.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KvException;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.dump.StringPayload;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Properties of the formats that the program keeps in the log and in the store. */
@PropertyDefaults(tries = 200)
class StoredFormatsTest {

    private static List<Bytes> wrap(List<byte[]> strings) {
        return strings.stream().map(Bytes::wrap).toList();
    }

    private static Unit unit(boolean resp3, int database, List<byte[]> strings) {
        List<Bytes> parts = wrap(strings);
        return new Unit(
                resp3,
                parts.stream()
                        .map(key -> new Unit.Watch(database, key, parts.get(0)))
                        .toList(),
                List.of(new Unit.Step(database, new Request(parts)), new Unit.Step(0, new Request(List.of()))));
    }

    @Property(seed = "1")
    void entryRoundTrips(@ForAll byte[] key, @ForAll byte[] value, @ForAll long version, @ForAll long deadline) {
        Entry entry = new Entry(Bytes.wrap(key), Type.STRING, Bytes.wrap(value), version, deadline);
        Keyspace.Item item = new Keyspace.Item(Entry.storageKey(entry.key()), entry.encode(), deadline);
        assertThat(Entry.decode(item)).isEqualTo(entry);
        assertThat(entry.storedBytes())
                .isEqualTo(item.key().size() + item.value().size());
    }

    @Property(seed = "1")
    void storedKeysSortByTheHashThatScanUsesAsCursor(@ForAll byte[] first, @ForAll byte[] second) {
        Bytes a = Bytes.wrap(first);
        Bytes b = Bytes.wrap(second);
        int byHash = Long.compare(Entry.hashOf(a), Entry.hashOf(b));
        assertThat(Integer.signum(Entry.storageKey(a).compareTo(Entry.storageKey(b))))
                .isEqualTo(Integer.signum(byHash == 0 ? a.compareTo(b) : byHash));
    }

    @Property(seed = "1")
    void unitRoundTrips(
            @ForAll boolean resp3,
            @ForAll @IntRange(max = Databases.COUNT - 1) int database,
            @ForAll @Size(max = 4) List<byte[]> strings) {
        Unit unit = unit(resp3, database, strings);
        Fields in = new Fields(Bytes.wrap(unit.encode()));
        assertThat(Unit.decode(in)).isEqualTo(unit);
        assertThat(in.hasMore()).isFalse();
    }

    @Property(seed = "1")
    void truncatedUnitIsRefused(@ForAll @Size(max = 4) List<byte[]> strings, @ForAll @IntRange(max = 9_999) int cut) {
        byte[] encoded = unit(true, 1, strings).encode();
        Fields in = new Fields(Bytes.wrap(encoded, 0, cut % encoded.length));
        assertThatThrownBy(() -> Unit.decode(in)).isInstanceOf(KvException.class);
    }

    @Property(seed = "1")
    void resultsRoundTrip(@ForAll @Size(max = 4) List<@Size(max = 3) List<byte[]>> replies) {
        List<UnitResult> results = replies.stream()
                .map(each -> new UnitResult(List.of(UnitResult.Kind.values()).get(each.size()), wrap(each)))
                .toList();
        assertThat(UnitResult.decode(UnitResult.encode(results))).isEqualTo(results);
    }

    /** The sizes cover all three encodings of a length. */
    @Property(seed = "1")
    void dumpRoundTrips(@ForAll @IntRange(max = 40_000) int size, @ForAll byte[] prefix) {
        Bytes value = Bytes.wrap(Arrays.copyOf(prefix, size));
        assertThat(StringPayload.decode(StringPayload.encode(value), bytes -> {}))
                .isEqualTo(value);
    }

    @Property(seed = "1")
    void dumpWithAFlippedBitIsRefused(@ForAll byte[] value, @ForAll @IntRange(max = 99_999) int bit) {
        byte[] payload = StringPayload.encode(Bytes.wrap(value)).toByteArray();
        payload[bit / 8 % payload.length] ^= (byte) (1 << (bit % 8));
        assertThatThrownBy(() -> StringPayload.decode(Bytes.wrap(payload), bytes -> {}))
                .isInstanceOf(RespError.class);
    }
}
