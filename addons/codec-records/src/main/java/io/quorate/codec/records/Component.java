package io.quorate.codec.records;

import static java.lang.invoke.MethodType.methodType;

import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Objects;
import java.util.Set;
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

    /** From a {@link FieldReader} to the component's class. */
    MethodHandle reader() {
        Class<?> raw = getter.type().returnType();
        Class<?> read = WITH_SHORTCUTS.contains(raw) ? raw : Object.class;
        return method("read", read, methodType(read, FieldReader.class)).asType(methodType(raw, FieldReader.class));
    }

    /** Takes a {@link FieldWriter} and the record. */
    MethodHandle writer() {
        Class<?> raw = getter.type().returnType();
        Class<?> written = since == 0 && WITH_SHORTCUTS.contains(raw) ? raw : Object.class;
        return MethodHandles.filterArguments(
                method("write", written, methodType(void.class, FieldWriter.class, written)),
                1,
                getter.asType(methodType(written, Object.class)));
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
            if (value != null && since <= out.version && !isLeftOut(value)) {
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
            return type.read(in);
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
