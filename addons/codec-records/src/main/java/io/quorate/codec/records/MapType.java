package io.quorate.codec.records;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A map: a group of entries, in the order of {@link Keys}. An entry is a group of its key and, unless null, its value.
 */
record MapType(Keys keys, ValueType values) implements ValueType {

    private static final int ENTRY = 1;
    private static final int VALUE = 3;

    @Override
    public void write(FieldWriter out, int number, Object value) throws IOException {
        Map<?, ?> map = (Map<?, ?>) value;
        out.enter(number);
        keys.write(out, map, map.entrySet(), Map.Entry::getKey, (entry, key) -> writeEntry(out, key, entry.getValue()));
        out.leave(number);
    }

    private void writeEntry(FieldWriter out, FieldWriter.Fields key, @Nullable Object value) throws IOException {
        out.enter(ENTRY);
        key.writeTo(out);
        if (value != null) {
            values.write(out, VALUE, value);
        }
        out.leave(ENTRY);
    }

    @Override
    public Object read(FieldReader in) throws IOException {
        int end = in.enter();
        Map<@Nullable Object, @Nullable Object> map = keys.newMap();
        while (in.number() == ENTRY) {
            int entryEnd = in.enter();
            int size = map.size();
            map.put(Elements.read(in, keys.type()), in.number() == VALUE ? values.read(in) : null);
            Keys.checkIsNew(map.size() > size, in);
            in.leave(entryEnd);
        }
        in.leave(end);
        return map;
    }

    @Override
    public String shape(List<RecordType> enclosing) {
        return keys.shapePrefix() + "map<" + keys.type().shape(enclosing) + "," + values.shape(enclosing) + ">";
    }

    @Override
    public int versionOf(Object value) {
        Map<?, ?> map = (Map<?, ?>) value;
        return Math.max(Elements.versionOf(map.keySet(), keys.type()), Elements.versionOf(map.values(), values));
    }

    @Override
    public int newestVersion(Set<ValueType> seen) {
        return Math.max(keys.type().newestVersion(seen), values.newestVersion(seen));
    }

    @Override
    public Object empty() {
        return keys.newMap();
    }

    @Override
    public boolean isEmpty(Object value) {
        // An empty one may be left out, and is then never written.
        keys.checkIsRestorable(value);
        return ((Map<?, ?>) value).isEmpty();
    }
}
