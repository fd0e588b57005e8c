package io.quorate.codec.records;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How the values of one declared type are written as a field, and read. Any thread may use it once it is linked. */
interface ValueType {

    void write(FieldWriter out, int number, Object value) throws IOException;

    /** Reads the field at which the reader stands, and moves on to the next. */
    Object read(FieldReader in) throws IOException;

    /**
     * The text that {@link FieldNumbers} hashes. It names all that the bytes themselves do not.
     *
     * @param enclosing the records whose shapes are being described, the outermost first
     */
    String shape(List<RecordType> enclosing);

    /** The highest {@link Since} of what a value contains. */
    default int versionOf(Object value) {
        return 0;
    }

    /** The highest {@link Since} of what any value may contain, apart from the types that have been seen. */
    default int newestVersion(Set<ValueType> seen) {
        return 0;
    }

    /** A new value without elements; null if this is no container. */
    default @Nullable Object empty() {
        return null;
    }

    default boolean isEmpty(Object value) {
        return false;
    }
}
