package io.quorate.codec.records;

import static java.lang.invoke.MethodType.methodType;

import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;
import org.jspecify.annotations.Nullable;

/**
 * A component of a record, as a field. It is left out if it is null or an empty {@code Optional}, and with
 * {@link Since} whenever it is unset.
 *
 * <p>The commonest types have shortcuts, which neither box nor dispatch, and leave all unusual cases to the general
 * methods. This must stay a record, because the JIT compiler treats a record's fields as constants.
 *
 * @param getter from {@code Object} to the component's class
 * @param zero null unless the component is a primitive
 */
record Component(
        String place,
        int number,
        int since,
        ValueType type,
        MethodHandle getter,
        @Nullable Object zero) {

    private static final Set<Class<?>> WITH_SHORTCUTS = Set.of(int.class, long.class, double.class, String.class);

    /** What {@code Set.copyOf} makes of one element. That has an order, but the first test should already fail. */
    private static final Class<?> SET_OF_ONE = Set.of(0).getClass();

    /** From a {@link FieldReader} to the component's class. */
    MethodHandle reader() {
        Class<?> read = passedAs();
        return method("read", read, methodType(read, FieldReader.class))
                .asType(methodType(getter.type().returnType(), FieldReader.class));
    }

    /** Takes a {@link FieldWriter} and the record. */
    MethodHandle writer() {
        Class<?> written = passedAs();
        return MethodHandles.filterArguments(
                method("write", written, methodType(void.class, FieldWriter.class, written)),
                1,
                getter.asType(methodType(written, Object.class)));
    }

    private Class<?> passedAs() {
        Class<?> raw = getter.type().returnType();
        return since == 0 && WITH_SHORTCUTS.contains(raw) ? raw : Object.class;
    }

    private MethodHandle method(String verb, Class<?> value, MethodType signature) {
        String noun = value.getSimpleName();
        String name = verb + Character.toUpperCase(noun.charAt(0)) + noun.substring(1);
        try {
            return MethodHandles.lookup().bind(this, name, signature);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(e.toString(), e);
        }
    }

    void writeObject(FieldWriter out, @Nullable Object value) throws IOException {
        try {
            if (value != null && !isLeftOut(value)) {
                type.write(out, number, value);
            }
        } catch (RuntimeException e) {
            throw CodecException.at(place, e);
        }
    }

    void writeInt(FieldWriter out, int value) throws IOException {
        out.wire.writeSInt32(number, value);
    }

    void writeLong(FieldWriter out, long value) throws IOException {
        out.wire.writeSInt64(number, value);
    }

    void writeDouble(FieldWriter out, double value) throws IOException {
        out.wire.writeFixed64(number, Double.doubleToLongBits(value));
    }

    void writeString(FieldWriter out, @Nullable String value) throws IOException {
        if (value != null) {
            Scalar.STRING.write(out, number, value);
        }
    }

    @Nullable
    Object readObject(FieldReader in) throws IOException {
        if (since > 0) {
            in.skipNewerBelow(number);
        }
        if (in.number() != number) {
            return absent();
        }
        try {
            Object value = type.read(in);
            // The command would require no version, although older code refuses its field.
            if (!in.skipsNewer && isLeftOut(value)) {
                throw new CodecException("it is unset, so its field " + number + " must be left out");
            }
            return value;
        } catch (RuntimeException e) {
            throw CodecException.at(place, e);
        }
    }

    int readInt(FieldReader in) throws IOException {
        if (!in.isAt(number, WireFormat.WIRETYPE_VARINT)) {
            return (Integer) readPrimitive(in);
        }
        long value = in.readSigned();
        if (value != (int) value) {
            throw CodecException.at(place, new CodecException(value + " is no int"));
        }
        in.advance();
        return (int) value;
    }

    long readLong(FieldReader in) throws IOException {
        if (!in.isAt(number, WireFormat.WIRETYPE_VARINT)) {
            return (Long) readPrimitive(in);
        }
        long value = in.readSigned();
        in.advance();
        return value;
    }

    double readDouble(FieldReader in) throws IOException {
        if (!in.isAt(number, WireFormat.WIRETYPE_FIXED64)) {
            return (Double) readPrimitive(in);
        }
        double value = Double.longBitsToDouble(in.readFixed(Double.BYTES));
        in.advance();
        return value;
    }

    @Nullable
    String readString(FieldReader in) throws IOException {
        if (!in.isAt(number, WireFormat.WIRETYPE_LENGTH_DELIMITED)) {
            return (String) readObject(in);
        }
        String value = in.readUtf8();
        in.advance();
        return value;
    }

    private Object readPrimitive(FieldReader in) throws IOException {
        return Objects.requireNonNull(readObject(in));
    }

    /** Checks that a record's constructor has not replaced a set or a map by one whose order differs between JVMs. */
    void checkOrderIn(Object record) {
        Object value = valueIn(record);
        Set<?> keys = value instanceof Map<?, ?> map ? map.keySet() : (Set<?>) value;
        if (keys == null || keys.isEmpty() || value instanceof EnumSet || value instanceof EnumMap) {
            return;
        }
        // A spliterator also tells the order of what an unmodifiable view wraps.
        if (SET_OF_ONE.isInstance(keys) || !keys.spliterator().hasCharacteristics(Spliterator.ORDERED)) {
            throw CodecException.at(
                    place,
                    new CodecException(
                            ("the constructor makes a copy without a defined order, as %1$s.copyOf does, so replicas could"
                                            + " iterate over it differently. Drop the copy, or write"
                                            + " Collections.unmodifiable%1$s(new LinkedHash%1$s<>(...))")
                                    .formatted(value instanceof Map ? "Map" : "Set")));
        }
    }

    int versionIn(Object record) {
        Object value = valueIn(record);
        return value == null || isLeftOut(value) ? 0 : Math.max(since, type.versionOf(value));
    }

    private boolean isLeftOut(Object value) {
        return (since > 0 || type instanceof OptionalType) && (zero == null ? type.isEmpty(value) : zero.equals(value));
    }

    private @Nullable Object absent() {
        if (since > 0 || type instanceof OptionalType) {
            return zero == null ? type.empty() : zero;
        }
        if (zero != null) {
            throw CodecException.at(place, new CodecException("its field " + number + " is missing"));
        }
        return null;
    }

    private @Nullable Object valueIn(Object record) {
        try {
            return (Object) getter.invoke(record);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw CodecException.at(place, e);
        }
    }
}
