package io.quorate.codec.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.UnknownFieldSet;
import io.quorate.api.Bytes;
import io.quorate.api.Command;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The bytes are stored in logs, so those that are pinned here must never change. */
class FormatTest {

    /** The example of the reference. */
    record Reserve(String seat, int count, @Since(2) String memo) implements Command<List<Long>> {}

    private static final RecordCodec<Reserve> RESERVE = RecordCodec.of(Reserve.class);
    private static final String BEGIN = "93e2e7fb0d";
    private static final String END = "94e2e7fb0d";
    private static final String COUNT = "0804";
    private static final String SEAT = "12024137";
    private static final String MEMO = "aa81b3a809026869";

    record Numbers(
            boolean on, byte b, short s, char c, int i, long l, float f, double d, BigInteger big, BigDecimal sum) {}

    record Times(
            Instant instant,
            Duration duration,
            LocalDate date,
            LocalTime time,
            LocalDateTime local,
            OffsetDateTime offset,
            YearMonth month,
            Period period) {}

    sealed interface Choice {}

    record Left(Optional<Left> next) implements Choice {}

    record All(
            Numbers numbers,
            Times times,
            UUID id,
            Bytes bytes,
            List<String> texts,
            Set<DayOfWeek> days,
            Map<Long, Choice> choices) {}

    private static final All ALL = new All(
            new Numbers(
                    true,
                    (byte) -1,
                    (short) 300,
                    'é',
                    Integer.MIN_VALUE,
                    Long.MAX_VALUE,
                    1.5f,
                    -2.5,
                    BigInteger.valueOf(-129),
                    new BigDecimal("1.50")),
            new Times(
                    Instant.ofEpochSecond(-1, 5),
                    Duration.ofMillis(-1_500),
                    LocalDate.of(2026, 2, 3),
                    LocalTime.NOON,
                    LocalDateTime.MAX,
                    OffsetDateTime.MIN,
                    YearMonth.of(2026, 2),
                    Period.of(1, -2, 3)),
            new UUID(1, -2),
            Bytes.utf8("-ab").slice(1, 3),
            List.of("é😀", "😀".substring(1)),
            Set.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY, DayOfWeek.SUNDAY),
            Map.of(1L, new Left(Optional.empty()), -2L, new Left(Optional.of(new Left(Optional.empty())))));

    private static final String ALL_HEX =
            "a3aa85f7090a026162130b08031b9bc1c2da0a0b0b0c0c9cc1c2da0a1c0c0b08021b9bc1c2da0a9c"
                    + "c1c2da0a1c0c141b088fd5ab7908c6e3a90208c78c98651c22100000000000000001ffffffffffff"
                    + "fffe2b08011202ff7f18d2032100000000000004c02d0000c03f30ffffffff0f38feffffffffffff"
                    + "ffff01400148d80452060000000200962c330a06c3a9f09f98800b0a02de000c343b088ec0021308"
                    + "03108094ebdc03141b0801100a1c2308fecf978bdfb48e7010fea7d6b907242b08d41f10042c3308"
                    + "bf90d39bfdbb8e70100018c0f407343b0802100318063c408080bc8ac9d2133ca4aa85f709";

    private static Bytes hex(String... parts) {
        return Bytes.wrap(HexFormat.of().parseHex(String.join("", parts)));
    }

    @Test
    void writesTheExampleOfTheReference() {
        assertThat(RESERVE.encode(new Reserve("A7", 2, null)).toHex()).isEqualTo(BEGIN + COUNT + SEAT + END);
        assertThat(RESERVE.encode(new Reserve("A7", 2, "hi")).toHex()).isEqualTo(BEGIN + COUNT + SEAT + MEMO + END);
    }

    @Test
    void keepsTheBytesOfEveryType() {
        RecordCodec<All> codec = RecordCodec.of(All.class);

        assertThat(codec.encode(ALL).toHex()).isEqualTo(ALL_HEX);
        assertThat(codec.decode(hex(ALL_HEX))).isEqualTo(ALL);
    }

    @Test
    void keepsTheBytesOfAResult() {
        assertThat(RESERVE.results().encode(List.of(1L)).toHex()).isEqualTo("dbe5f481080bf094848008020cdce5f48108");
    }

    record State(
            LinkedHashSet<String> linked,
            SortedSet<String> sorted,
            @Since(2) int count) {}

    @Test
    void keepsTheBytesOfASnapshot() throws IOException {
        List<String> keys = List.of("b", "a");
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        SnapshotCodec.of(State.class)
                .save(new State(new LinkedHashSet<>(keys), new TreeSet<>(keys), 1), new DataOutputStream(out));

        assertThat(HexFormat.of().formatHex(out.toByteArray()))
                .isEqualTo("00000020fba3f0fd0f0b0a01620a01610c130a01610a01621498ccc5890b02fca3f0fd0f00000000");
    }

    @Test
    void isAMessageOfProtocolBuffers() throws IOException {
        assertThat(UnknownFieldSet.parseFrom(hex(ALL_HEX).toByteArray()).asMap())
                .hasSize(1);
    }

    @Test
    void refusesMalformedFields() {
        assertRefused("do not begin with a kind", "");
        assertRefused("do not begin with a kind", COUNT);
        assertRefused("Reserve.count: its field 1 is missing", BEGIN, SEAT, END);
        assertRefused("Reserve: field 1 is unknown, repeated", BEGIN, COUNT, COUNT, SEAT, END);
        assertRefused("Reserve: field 3 is unknown", BEGIN, COUNT, SEAT, "1801", END);
        assertRefused("Reserve.count: field 1 has the wire type 2", BEGIN, "0a00", END);
        assertRefused("Reserve.count: 4294967296 is no int", BEGIN, "088080808020", END);
        assertRefused("UTF-8", BEGIN, COUNT, "1201ff", END);
        assertRefused("must be UTF-8", BEGIN, COUNT, "130a02004114", END);
        assertRefused("end too early", BEGIN, COUNT, "12ffffffff07", END);
        assertRefused("end too early", BEGIN, COUNT, SEAT);
        assertRefused("more bytes follow", BEGIN, COUNT, END, COUNT);
    }

    private static void assertRefused(String message, String... parts) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RESERVE.decode(hex(parts)))
                .withMessageContaining(message);
    }

    @Test
    void refusesAKeyTwice() {
        record Names(Set<String> set, Map<String, String> map) {}
        RecordCodec<Names> codec = RecordCodec.of(Names.class);

        for (Names names : List.of(new Names(Set.of("a", "b"), null), new Names(null, Map.of("a", "", "b", "")))) {
            Bytes twice = hex(codec.encode(names).toHex().replace("0a0162", "0a0161"));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> codec.decode(twice))
                    .withMessageContaining("twice");
        }
    }

    record Nest(Nest next, Map<Instant, Long> map) {}

    @Test
    void countsTheLevelsOfAMapsKeys() {
        RecordCodec<Nest> codec = RecordCodec.of(Nest.class);
        // The map, its entry and its key take three levels.
        Nest nest = new Nest(null, Map.of(Instant.MIN, 1L, Instant.MAX, 2L));
        for (int levels = 4; levels < 200; levels++) {
            nest = new Nest(nest, null);
        }
        Nest deepest = nest;

        assertThat(codec.decode(codec.encode(deepest))).isEqualTo(deepest);
        assertThatIllegalArgumentException().isThrownBy(() -> codec.encode(new Nest(deepest, null)));
    }

    record Chain(Chain next) {}

    @Test
    void boundsTheDepth() {
        RecordCodec<Chain> codec = RecordCodec.of(Chain.class);
        String empty = codec.encode(new Chain(null)).toHex();
        String begin = empty.substring(0, 10);
        String end = empty.substring(10);
        Bytes deepest = hex(begin, "0b".repeat(199), "0c".repeat(199), end);

        assertThat(codec.encode(codec.decode(deepest))).isEqualTo(deepest);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> codec.decode(hex(begin, "0b".repeat(200), "0c".repeat(200), end)))
                .withMessageContaining("nested more than 200");
        assertThatIllegalArgumentException().isThrownBy(() -> codec.encode(new Chain(codec.decode(deepest))));
    }
}
