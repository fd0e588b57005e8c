package io.quorate.codec.records;

import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An enum, whose constants are stored as the hashes of their names, so that their order may change. */
final class EnumType implements ValueType {

    /**
     * @param numbers by ordinal
     * @param versions by ordinal
     * @param sorted in the order of {@link #sortedNumbers}
     */
    // The arrays are only indexed, and the record is never compared.
    @SuppressWarnings("ArrayRecordComponent")
    private record Constants(int[] numbers, int[] versions, Object[] sorted) {}

    private final Class<?> type;

    /** By the names in the source. */
    private final Map<String, Label> labels = new HashMap<>();

    private final int[] sortedNumbers;

    /**
     * Null until the first use, because the enum's own initializer may be what makes this codec. Threads may race for
     * it, since it is immutable.
     */
    private @Nullable Constants constants;

    EnumType(Class<?> type) {
        this.type = type;
        Map<Integer, Label> taken = new HashMap<>();
        for (Field field : type.getDeclaredFields()) {
            if (field.isEnumConstant()) {
                Label label = Label.of(field);
                labels.put(field.getName(), label);
                Label other = taken.put(FieldNumbers.ofConstant(label.name()), label);
                if (other != null) {
                    throw other.clashWith(label);
                }
            }
        }
        sortedNumbers =
                taken.keySet().stream().mapToInt(Integer::intValue).sorted().toArray();
    }

    private Constants constants() {
        Constants known = constants;
        if (known == null) {
            known = findConstants();
            constants = known;
        }
        return known;
    }

    private Constants findConstants() {
        Object[] declared = type.getEnumConstants();
        int[] numbers = new int[declared.length];
        int[] versions = new int[declared.length];
        Object[] sorted = new Object[declared.length];
        for (int i = 0; i < declared.length; i++) {
            Label label = Objects.requireNonNull(labels.get(((Enum<?>) declared[i]).name()));
            numbers[i] = FieldNumbers.ofConstant(label.name());
            versions[i] = sinceOf(label);
            sorted[Arrays.binarySearch(sortedNumbers, numbers[i])] = declared[i];
        }
        return new Constants(numbers, versions, sorted);
    }

    private int sinceOf(Label constant) {
        return Math.max(constant.since(), Label.of(type).since());
    }

    // The ordinal is only an index into this process's tables.
    @SuppressWarnings("EnumOrdinal")
    private static int indexOf(Object constant) {
        return ((Enum<?>) constant).ordinal();
    }

    @Override
    public void write(FieldWriter out, int number, Object value) throws IOException {
        out.wire.writeEnum(number, constants().numbers[indexOf(value)]);
    }

    @Override
    public Object read(FieldReader in) throws IOException {
        in.expect(WireFormat.WIRETYPE_VARINT);
        int number = Math.toIntExact(in.readVarint());
        int index = Arrays.binarySearch(sortedNumbers, number);
        if (index < 0) {
            throw new CodecException(type.getSimpleName() + " has no constant with the number " + number
                    + CodecException.NEWER_VERSION_OR + "it has been removed, or renamed without @StoredAs");
        }
        in.advance();
        return constants().sorted[index];
    }

    @Override
    public String shape(List<RecordType> enclosing) {
        return "enum";
    }

    @Override
    public int versionOf(Object value) {
        return constants().versions[indexOf(value)];
    }

    @Override
    public int newestVersion(Set<ValueType> seen) {
        return labels.values().stream().mapToInt(this::sinceOf).max().orElse(0);
    }
}
