package io.quorate.codec.records;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * One of several kinds: a group with a single field, whose number says which. It stands for a sealed interface, for the
 * results of commands, and for the root of any value, which has the field without the group. Like a {@link RecordType},
 * it is linked once all types are complete.
 */
final class UnionType implements ValueType {

    private static final class Kind {

        final Class<?> raw;
        final Label label;
        final ValueType type;

        /** 0 until the union is linked. */
        int number;

        /** Room for a recent value of this kind. Threads may race for it, since any size gives the same bytes. */
        int expectedBytes = EXPECTED_BYTES_MIN;

        Kind(Class<?> raw, Label label, ValueType type) {
            this.raw = raw;
            this.label = label;
            this.type = type;
        }
    }

    private static final int EXPECTED_BYTES_MIN = 64;

    private final String name;
    private final Map<Class<?>, Kind> byClass = new LinkedHashMap<>();
    private int[] sortedNumbers = {};

    /** In the order of {@link #sortedNumbers}. */
    private Kind[] kinds = {};

    UnionType(String name) {
        this.name = name;
    }

    void add(Class<?> raw, Label label, ValueType type) {
        Kind known = byClass.putIfAbsent(raw, new Kind(raw, label, type));
        if (known != null && known.label.since() != label.since()) {
            throw new IllegalArgumentException(
                    "%s is a kind of %s through interfaces of different versions; move @Since to the records that are new"
                            .formatted(label.place(), name));
        }
    }

    void link() {
        Map<Integer, Kind> byNumber = new TreeMap<>();
        for (Kind kind : byClass.values()) {
            kind.number = FieldNumbers.of(kind.label.name(), kind.type.shape(List.of()));
            Kind other = byNumber.put(kind.number, kind);
            if (other != null) {
                throw other.label.clashWith(kind.label);
            }
        }
        kinds = byNumber.values().toArray(Kind[]::new);
        sortedNumbers = Arrays.stream(kinds).mapToInt(kind -> kind.number).toArray();
    }

    Bytes encode(Object value) throws IOException {
        Kind kind = kindOf(value);
        int expected = kind.expectedBytes;
        Bytes bytes = FieldWriter.toBytes(expected, out -> kind.type.write(out, kind.number, value));
        if (bytes.size() > expected || bytes.size() + EXPECTED_BYTES_MIN < expected / 2) {
            kind.expectedBytes = (int) Math.min(Integer.MAX_VALUE, EXPECTED_BYTES_MIN + bytes.size() * 9L / 8);
        }
        return bytes;
    }

    void writeRoot(FieldWriter out, Object value) throws IOException {
        Kind kind = kindOf(value);
        kind.type.write(out, kind.number, value);
    }

    Object readRoot(FieldReader in) throws IOException {
        Object value = readKind(in);
        in.expectEnd();
        return value;
    }

    @Override
    public void write(FieldWriter out, int number, Object value) throws IOException {
        out.enter(number);
        writeRoot(out, value);
        out.leave(number);
    }

    @Override
    public Object read(FieldReader in) throws IOException {
        int end = in.enter();
        Object value = readKind(in);
        in.leave(end);
        return value;
    }

    private Object readKind(FieldReader in) throws IOException {
        int index = Arrays.binarySearch(sortedNumbers, in.number());
        if (index < 0) {
            throw unknown(in.number());
        }
        return kinds[index].type.read(in);
    }

    private CodecException unknown(int number) {
        if (number < FieldNumbers.FIRST_HASHED) {
            return new CodecException(
                    "the bytes do not begin with a kind of " + name + "; has another codec written them?");
        }
        String problem = "no kind of " + name + " has the number " + number + CodecException.NEWER_VERSION_OR;
        for (Kind kind : kinds) {
            if (FieldNumbers.mayShareName(number, kind.number)) {
                return new CodecException(problem + kind.label.place() + " had other components than "
                        + kind.type.shape(List.of()) + ". A new component needs @Since, and a renamed one @StoredAs");
            }
        }
        return new CodecException(problem + "its record has been removed, or renamed without @StoredAs");
    }

    private Kind kindOf(Object value) {
        Kind exact = byClass.get(value.getClass());
        if (exact != null) {
            return exact;
        }
        // A collection, or an enum's constant with a body.
        for (Kind kind : kinds) {
            if (kind.raw.isInstance(value)) {
                return kind;
            }
        }
        throw new CodecException(value.getClass().getName() + " is no kind of " + name);
    }

    @Override
    public String shape(List<RecordType> enclosing) {
        return "union";
    }

    @Override
    public int versionOf(Object value) {
        Kind kind = kindOf(value);
        return Math.max(kind.label.since(), kind.type.versionOf(value));
    }

    @Override
    public int newestVersion(Set<ValueType> seen) {
        int version = 0;
        if (seen.add(this)) {
            for (Kind kind : byClass.values()) {
                version = Math.max(version, Math.max(kind.label.since(), kind.type.newestVersion(seen)));
            }
        }
        return version;
    }
}
