package io.quorate.codec.records;

import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A list or a deque: a group of {@link Elements}. It has no count, so no bytes can make a reader allocate much. */
final class ListType implements ValueType {

    private static final int CAPACITY_MIN = 10;
    private static final int CAPACITY_MAX = 1 << 10;

    private final ValueType element;
    private final boolean isDeque;

    /** Room for the last list that was read. Threads may race for it, since any capacity gives the same list. */
    private int expectedSize = CAPACITY_MIN;

    ListType(ValueType element, boolean isDeque) {
        this.element = element;
        this.isDeque = isDeque;
    }

    @Override
    public void write(FieldWriter out, int number, Object value) throws IOException {
        out.enter(number);
        for (Object each : (Collection<?>) value) {
            if (each == null && isDeque) {
                throw new CodecException("a Deque cannot be read with a null in it; use a List");
            }
            Elements.write(out, element, each);
        }
        out.leave(number);
    }

    @Override
    public Object read(FieldReader in) throws IOException {
        int capacity = expectedSize;
        ArrayList<@Nullable Object> list = new ArrayList<>(capacity);
        int end = in.enter();
        // The usual elements have a loop without dispatch.
        if (element instanceof RecordType record) {
            while (in.isAt(Elements.VALUE, WireFormat.WIRETYPE_START_GROUP)) {
                list.add(record.read(in));
            }
        }
        while (Elements.hasNext(in)) {
            list.add(Elements.read(in, element));
        }
        in.leave(end);
        if (list.size() > capacity || list.size() < capacity / 2) {
            // A state may keep the list.
            list.trimToSize();
            expectedSize = Math.clamp(list.size(), CAPACITY_MIN, CAPACITY_MAX);
        }
        return isDeque ? new ArrayDeque<>(list) : list;
    }

    @Override
    public String shape(List<RecordType> enclosing) {
        return "list<" + element.shape(enclosing) + ">";
    }

    @Override
    public int versionOf(Object value) {
        return Elements.versionOf((Collection<?>) value, element);
    }

    @Override
    public int newestVersion(Set<ValueType> seen) {
        return element.newestVersion(seen);
    }

    @Override
    public Object empty() {
        return isDeque ? new ArrayDeque<>() : new ArrayList<>();
    }

    @Override
    public boolean isEmpty(Object value) {
        return ((Collection<?>) value).isEmpty();
    }
}
