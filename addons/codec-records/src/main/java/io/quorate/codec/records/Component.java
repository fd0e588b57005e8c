package io.quorate.codec.records;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/**
 * A component of a record, as a field. It is left out if it is null or an empty {@code Optional}, and with
 * {@link Since} whenever it is unset.
 *
 * <p>This must stay a record: the JIT compiler trusts a record's fields, and so compiles a {@link RecordType}'s
 * components into straight code.
 *
 * @param getter from {@code Object} to {@code Object}
 * @param zero null unless the component is a primitive
 */
record Component(
        String place,
        int number,
        int since,
        ValueType type,
        MethodHandle getter,
        @Nullable Object zero) {

    void write(FieldWriter out, Object record) throws IOException {
        try {
            Object value = valueIn(record);
            if (value != null && since <= out.version && !isLeftOut(value)) {
                type.write(out, number, value);
            }
        } catch (RuntimeException e) {
            throw CodecException.at(place, e);
        }
    }

    @Nullable
    Object read(FieldReader in) throws IOException {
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
            return (Object) getter.invokeExact(record);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw CodecException.at(place, e);
        }
    }
}
