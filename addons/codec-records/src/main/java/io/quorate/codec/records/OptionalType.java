package io.quorate.codec.records;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An {@link Optional}: a group with its value, if any, in field 1. */
record OptionalType(ValueType content) implements ValueType {

    @Override
    public void write(FieldWriter out, int number, Object value) throws IOException {
        Optional<?> optional = (Optional<?>) value;
        out.enter(number);
        if (optional.isPresent()) {
            content.write(out, 1, optional.get());
        }
        out.leave(number);
    }

    @Override
    public Object read(FieldReader in) throws IOException {
        int end = in.enter();
        Optional<?> value = in.number() == 1 ? Optional.of(content.read(in)) : Optional.empty();
        in.leave(end);
        return value;
    }

    @Override
    public String shape(List<RecordType> enclosing) {
        return "optional<" + content.shape(enclosing) + ">";
    }

    @Override
    public int versionOf(Object value) {
        return ((Optional<?>) value).map(content::versionOf).orElse(0);
    }

    @Override
    public int newestVersion(Set<ValueType> seen) {
        return content.newestVersion(seen);
    }

    @Override
    public Object empty() {
        return Optional.empty();
    }

    @Override
    public boolean isEmpty(Object value) {
        return ((Optional<?>) value).isEmpty();
    }
}
