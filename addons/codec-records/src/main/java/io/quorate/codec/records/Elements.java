package io.quorate.codec.records;

import java.io.IOException;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** The elements of a list or a set, or the keys of a map: each is a field 1, or a field 2 if it is null. */
final class Elements {

    static final int VALUE = 1;
    private static final int NULL = 2;

    private Elements() {}

    static void write(FieldWriter out, ValueType type, @Nullable Object element) throws IOException {
        if (element == null) {
            Scalar.BOOLEAN.write(out, NULL, true);
        } else {
            type.write(out, VALUE, element);
        }
    }

    static boolean hasNext(FieldReader in) {
        return in.hasElement(VALUE) || in.number() == NULL;
    }

    static @Nullable Object read(FieldReader in, ValueType type) throws IOException {
        if (in.number() == VALUE) {
            return type.read(in);
        }
        if (in.number() != NULL || !(Boolean) Scalar.BOOLEAN.read(in)) {
            throw new CodecException("an element or a key is missing");
        }
        return null;
    }

    static int versionOf(Collection<?> elements, ValueType type) {
        int version = 0;
        for (Object element : elements) {
            if (element != null) {
                version = Math.max(version, type.versionOf(element));
            }
        }
        return version;
    }
}
