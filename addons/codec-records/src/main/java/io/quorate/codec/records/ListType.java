package io.quorate.codec.records;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A list or a deque: a group of {@link Elements}. It has no count, so a reader allocates only for what it has read. */
record ListType(ValueType element, boolean isDeque) implements ValueType {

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
        List<@Nullable Object> list = new ArrayList<>();
        int end = in.enter();
        while (Elements.hasNext(in)) {
            list.add(Elements.read(in, element));
        }
        in.leave(end);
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
