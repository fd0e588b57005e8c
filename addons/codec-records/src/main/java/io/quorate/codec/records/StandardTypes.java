package io.quorate.codec.records;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The types without parts of the application's own: primitives, strings, bytes, numbers, times and UUIDs. */
final class StandardTypes {

    private static final int UUID_BYTES = 16;

    private final Map<Class<?>, ValueType> byClass = new HashMap<>(Map.of(
            Boolean.class, Scalar.BOOLEAN,
            Integer.class, Scalar.INT,
            Long.class, Scalar.LONG,
            Float.class, Scalar.FLOAT,
            Double.class, Scalar.DOUBLE,
            String.class, Scalar.STRING,
            byte[].class, Scalar.BYTES));

    private static final StandardTypes ALL = new StandardTypes();

    private StandardTypes() {
        asLong(Byte.class, "byte", Byte::longValue, n -> (byte) within(n, Byte.MIN_VALUE, Byte.MAX_VALUE));
        asLong(Short.class, "short", Short::longValue, n -> (short) within(n, Short.MIN_VALUE, Short.MAX_VALUE));
        asLong(Character.class, "char", c -> (long) c.charValue(), n -> (char) within(n, 0, Character.MAX_VALUE));
        asLong(LocalDate.class, "date", LocalDate::toEpochDay, LocalDate::ofEpochDay);
        asLong(LocalTime.class, "time", LocalTime::toNanoOfDay, LocalTime::ofNanoOfDay);
        asBytes(Bytes.class, "bytes", Bytes::toByteArray, Bytes::wrap);
        asBytes(BigInteger.class, "bigint", BigInteger::toByteArray, BigInteger::new);
        asBytes(BigDecimal.class, "decimal", StandardTypes::bytesOf, StandardTypes::decimalOf);
        asBytes(UUID.class, "uuid", StandardTypes::bytesOf, StandardTypes::uuidOf);
        asLongs(
                Instant.class,
                "instant",
                2,
                time -> new long[] {time.getEpochSecond(), time.getNano()},
                n -> Instant.ofEpochSecond(n[0], nanos(n[1])));
        asLongs(
                Duration.class,
                "duration",
                2,
                time -> new long[] {time.toSeconds(), time.toNanosPart()},
                n -> Duration.ofSeconds(n[0], nanos(n[1])));
        asLongs(
                LocalDateTime.class,
                "datetime",
                2,
                time -> new long[] {time.toEpochSecond(ZoneOffset.UTC), time.getNano()},
                n -> LocalDateTime.ofEpochSecond(n[0], nanos(n[1]), ZoneOffset.UTC));
        asLongs(
                OffsetDateTime.class,
                "offsetdatetime",
                3,
                time -> new long[] {
                    time.toEpochSecond(), time.getNano(), time.getOffset().getTotalSeconds()
                },
                n -> offsetTimeOf(n[0], nanos(n[1]), ZoneOffset.ofTotalSeconds(Math.toIntExact(n[2]))));
        asLongs(
                YearMonth.class,
                "yearmonth",
                2,
                month -> new long[] {month.getYear(), month.getMonthValue()},
                n -> YearMonth.of(Math.toIntExact(n[0]), Math.toIntExact(n[1])));
        asLongs(
                Period.class,
                "period",
                3,
                period -> new long[] {period.getYears(), period.getMonths(), period.getDays()},
                n -> Period.of(Math.toIntExact(n[0]), Math.toIntExact(n[1]), Math.toIntExact(n[2])));
    }

    static @Nullable ValueType of(Class<?> type) {
        return ALL.byClass.get(boxed(type));
    }

    static Class<?> boxed(Class<?> type) {
        return MethodType.methodType(type).wrap().returnType();
    }

    private <T> void asLong(Class<T> type, String shape, Function<T, Long> to, Function<Long, T> from) {
        byClass.put(type, new Converted<>(type, shape, Long.class, Scalar.LONG, to, from));
    }

    private <T> void asBytes(Class<T> type, String shape, Function<T, byte[]> to, Function<byte[], T> from) {
        byClass.put(type, new Converted<>(type, shape, byte[].class, Scalar.BYTES, to, from));
    }

    private <T> void asLongs(Class<T> type, String shape, int count, Function<T, long[]> to, Function<long[], T> from) {
        byClass.put(type, new Converted<>(type, shape, long[].class, new Longs(count), to, from));
    }

    private static long within(long value, long min, long max) {
        if (value < min || value > max) {
            throw new CodecException(value + " is not between " + min + " and " + max);
        }
        return value;
    }

    private static int nanos(long value) {
        return (int) within(value, 0, 999_999_999);
    }

    private static OffsetDateTime offsetTimeOf(long epochSecond, int nanos, ZoneOffset offset) {
        return LocalDateTime.ofEpochSecond(epochSecond, nanos, offset).atOffset(offset);
    }

    private static byte[] bytesOf(BigDecimal number) {
        byte[] unscaled = number.unscaledValue().toByteArray();
        return ByteBuffer.allocate(Integer.BYTES + unscaled.length)
                .putInt(number.scale())
                .put(unscaled)
                .array();
    }

    private static BigDecimal decimalOf(byte[] bytes) {
        int scale = ByteBuffer.wrap(bytes).getInt();
        return new BigDecimal(new BigInteger(bytes, Integer.BYTES, bytes.length - Integer.BYTES), scale);
    }

    private static byte[] bytesOf(UUID id) {
        return ByteBuffer.allocate(UUID_BYTES)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }

    private static UUID uuidOf(byte[] bytes) {
        if (bytes.length != UUID_BYTES) {
            throw new CodecException("a UUID has " + UUID_BYTES + " bytes, not " + bytes.length);
        }
        ByteBuffer halves = ByteBuffer.wrap(bytes);
        return new UUID(halves.getLong(), halves.getLong());
    }

    /** A type that is stored as another one. */
    private record Converted<T, S>(
            Class<T> type, String name, Class<S> storedClass, ValueType stored, Function<T, S> to, Function<S, T> from)
            implements ValueType {

        @Override
        public void write(FieldWriter out, int number, Object value) throws IOException {
            stored.write(out, number, to.apply(type.cast(value)));
        }

        @Override
        public Object read(FieldReader in) throws IOException {
            return from.apply(storedClass.cast(stored.read(in)));
        }

        @Override
        public String shape(List<RecordType> enclosing) {
            return name;
        }
    }

    /** A group of numbers, in the fields from 1 on. */
    private record Longs(int count) implements ValueType {

        @Override
        public void write(FieldWriter out, int number, Object value) throws IOException {
            long[] numbers = (long[]) value;
            out.enter(number);
            for (int i = 0; i < count; i++) {
                out.wire.writeSInt64(i + 1, numbers[i]);
            }
            out.leave(number);
        }

        @Override
        public Object read(FieldReader in) throws IOException {
            long[] numbers = new long[count];
            int end = in.enter();
            for (int i = 0; i < count; i++) {
                if (in.number() != i + 1) {
                    throw new CodecException("field " + (i + 1) + " is missing");
                }
                numbers[i] = Scalar.readLong(in);
            }
            in.leave(end);
            return numbers;
        }

        @Override
        public String shape(List<RecordType> enclosing) {
            return count + " longs";
        }
    }
}
