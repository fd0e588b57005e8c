package io.quorate.codec.records;

import io.quorate.api.Bytes;
import io.quorate.fuzz.Parser;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** The commands, results and snapshots of an application whose values are records. */
public final class RecordParsers {

    sealed interface Sample {}

    record Plain(
            String text,
            int count,
            double share,
            boolean isOn,
            @Since(2) Bytes note) implements Sample {}

    record Standard(BigDecimal sum, Instant at, LocalDate day, UUID id, char letter) implements Sample {}

    record Nested(
            List<Sample> list,
            SortedMap<DayOfWeek, Optional<Sample>> map,
            SortedSet<Long> set,
            @Since(2) SortedSet<String> names)
            implements Sample {}

    private static final Plain PLAIN = new Plain("é😀".substring(0, 2), -3, 0.5, true, Bytes.utf8("note"));

    private static final List<Sample> SAMPLES = List.of(
            PLAIN,
            new Standard(new BigDecimal("1.50"), Instant.EPOCH, LocalDate.EPOCH, new UUID(1, 2), 'x'),
            new Nested(
                    Arrays.asList(PLAIN, null),
                    new TreeMap<>(Map.of(DayOfWeek.MONDAY, Optional.of(PLAIN), DayOfWeek.FRIDAY, Optional.empty())),
                    new TreeSet<>(List.of(1L, 300L)),
                    new TreeSet<>(List.of("a", "b"))));

    private static final RecordCodec<Sample> CODEC = RecordCodec.of(Sample.class);
    private static final SnapshotCodec<Sample> SNAPSHOTS = SnapshotCodec.of(Sample.class);

    private RecordParsers() {}

    public static Parser commands() {
        return Parser.ofCodec(CODEC::decode, CODEC::encode, SAMPLES);
    }

    /** The extreme is a newer component, which is skipped, of groups within groups. */
    public static Parser results() {
        Bytes plain = CODEC.encode(PLAIN);
        byte[] groups = new byte[100_000];
        Arrays.fill(groups, (byte) 0x0B);
        Bytes newest = Bytes.wrap(new byte[] {-5, -1, -1, -1, 0x0F});
        return Parser.ofCodec(CODEC::decodeResult, CODEC::encode, SAMPLES)
                .withExtremes(plain.slice(0, plain.size() - 5).concat(newest).concat(Bytes.wrap(groups)));
    }

    public static Parser snapshots() {
        return Parser.ofCodec(RecordParsers::load, RecordParsers::save, SAMPLES)
                .refusingWith(IOException.class)
                .withDamagedMax(1_000);
    }

    private static Sample load(Bytes snapshot) throws IOException {
        return SNAPSHOTS.load(new DataInputStream(new ByteArrayInputStream(snapshot.toByteArray())));
    }

    private static Bytes save(Sample state) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SNAPSHOTS.save(state, new DataOutputStream(out));
        return Bytes.wrap(out.toByteArray());
    }
}
