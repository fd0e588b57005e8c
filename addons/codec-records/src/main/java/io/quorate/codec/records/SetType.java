package io.quorate.codec.records;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A set: a group of {@link Elements}, in the order of {@link Keys}. */
record SetType(Keys keys) implements ValueType {

    @Override
    public void write(FieldWriter out, int number, Object value) throws IOException {
        Set<?> set = (Set<?>) value;
        out.enter(number);
        keys.write(out, set, set, element -> element, (_, key) -> key.writeTo(out));
        out.leave(number);
    }

    @Override
    public Object read(FieldReader in) throws IOException {
        int end = in.enter();
        Set<@Nullable Object> set = keys.newSet();
        while (Elements.hasNext(in)) {
            Keys.checkIsNew(set.add(Elements.read(in, keys.type())), in);
        }
        in.leave(end);
        return set;
    }

    @Override
    public String shape(List<RecordType> enclosing) {
        return keys.shapePrefix() + "set<" + keys.type().shape(enclosing) + ">";
    }

    @Override
    public int versionOf(Object value) {
        return Elements.versionOf((Set<?>) value, keys.type());
    }

    @Override
    public int newestVersion(Set<ValueType> seen) {
        return keys.type().newestVersion(seen);
    }

    @Override
    public Object empty() {
        return keys.newSet();
    }

    @Override
    public boolean isEmpty(Object value) {
        // An empty one may be left out, and is then never written.
        keys.checkIsRestorable(value);
        return ((Set<?>) value).isEmpty();
    }
}
