package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.Scan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProgramScanTest {

    private final ProgramRig rig = new ProgramRig(MemoryStores.open());
    private final TreeMap<Bytes, Bytes> model = new TreeMap<>();
    private final Random random = new Random(1);

    @Test
    void allKindsOfKeysScanLikeASortedMapInCallsAndQueries() {
        for (int call = 0; call < 300; call++) {
            assertThat(rig.change(context -> {
                        for (int step = 0; step < 6; step++) {
                            change(context);
                            compare(context);
                        }
                    }))
                    .isEqualTo("done");
            assertThat(rig.query(0, this::compare)).isEqualTo("true");
        }
    }

    private Bytes anyKey() {
        return Bytes.wrap(new byte[] {(byte) (13 * random.nextInt(20))});
    }

    private void change(ProgramContext context) {
        Bytes key = anyKey();
        if (random.nextBoolean()) {
            Bytes value = anyKey();
            model.put(key, value);
            context.table("t").put(key, value);
            context.plainTable("t").put(key, value);
            context.columnFamily(ProgramRig.MAIN).put(key, value);
        } else {
            model.remove(key);
            context.table("t").delete(key);
            context.plainTable("t").delete(key);
            context.columnFamily(ProgramRig.MAIN).delete(key);
        }
    }

    private boolean compare(ProgramContext context) {
        Scan scan =
                new Scan(anyKey(), Optional.of(anyKey()).filter(end -> random.nextInt(4) > 0), random.nextBoolean());
        int limit = 1 + random.nextInt(8);
        List<Map.Entry<Bytes, Bytes>> expected = (scan.isBackward() ? model.descendingMap() : model)
                .entrySet().stream()
                        .filter(entry -> scan.includes(entry.getKey()))
                        .limit(limit)
                        .toList();
        List<Map.Entry<Bytes, Bytes>> seen = new ArrayList<>();
        context.plainTable("t").scan(scan, (key, value) -> seen.add(Map.entry(key, value)) && seen.size() < limit);
        assertThat(seen).isEqualTo(expected);
        for (Keyspace keys : List.of(context.table("t"), context.columnFamily(ProgramRig.MAIN))) {
            seen.clear();
            keys.scan(scan, item -> seen.add(Map.entry(item.key(), item.value())) && seen.size() < limit);
            assertThat(seen).isEqualTo(expected);
        }
        return true;
    }

    @Test
    void prefixThatEndsWithTheLargestByteEndsAtTheNextPrefix() {
        assertThat(Scan.prefix(Bytes.wrap(new byte[] {1, -1})).end()).contains(Bytes.wrap(new byte[] {2}));
        assertThat(Scan.prefix(Bytes.wrap(new byte[] {-1})).end()).isEmpty();
    }

    @Test
    void sweepDeletesABoundedNumberOfKeysAndSaysWhereToContinue() {
        rig.change(context -> Stream.of("a", "b1", "b2", "b3", "c")
                .forEach(key -> context.plainTable("t").put(Bytes.utf8(key), Bytes.EMPTY)));
        Function<ProgramContext, String> step = context -> context.plainTable("t")
                .sweep(Scan.prefix(Bytes.utf8("b")), 2)
                .map(Bytes::toUtf8)
                .orElse("end");

        assertThat(List.of(rig.call(step), rig.call(step))).containsExactly("b3", "end");
        List<String> left = new ArrayList<>();
        rig.change(context ->
                context.plainTable("t").scan(Scan.from(Bytes.EMPTY), (key, value) -> left.add(key.toUtf8())));
        assertThat(left).containsExactly("a", "c");
    }

    @Test
    void sweepOfLargeValuesTakesFewAtATime() {
        Bytes large = Bytes.wrap(new byte[PlainTable.SWEEP_BYTES_MAX / 2]);
        rig.change(context ->
                Stream.of("a", "b", "c").forEach(key -> context.plainTable("t").put(Bytes.utf8(key), large)));
        assertThat(rig.call(context -> context.plainTable("t")
                        .sweep(Scan.from(Bytes.EMPTY), 100)
                        .orElseThrow()
                        .toUtf8()))
                .isEqualTo("c");
    }

    @Test
    void scanAfterAClearSeesOnlyTheKeysWrittenSince() {
        rig.change(context -> context.plainTable("t").put(Bytes.utf8("old"), Bytes.EMPTY));
        List<String> seen = new ArrayList<>();
        rig.change(context -> {
            PlainTable table = context.plainTable("t");
            table.clear();
            table.put(Bytes.utf8("new"), Bytes.EMPTY);
            table.scan(Scan.from(Bytes.EMPTY), (key, value) -> seen.add(key.toUtf8()));
        });

        assertThat(seen).containsExactly("new");
    }
}
