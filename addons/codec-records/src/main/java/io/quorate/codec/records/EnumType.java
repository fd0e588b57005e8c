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

/** An enum, whose constants are stored as the hashes of their names, so that their order may change. */
final class EnumType implements ValueType {

    private final String name;

    /** By ordinal. */
    private final int[] numbers;

    private final int[] versions;
    private final int[] sortedNumbers;

    /** In the order of {@link #sortedNumbers}. */
    private final Object[] constants;

    EnumType(Class<?> type) {
        Map<String, Label> labels = new HashMap<>();
        for (Field field : type.getDeclaredFields()) {
            labels.put(field.getName(), Label.of(field));
        }
        Object[] declared = type.getEnumConstants();
        name = type.getSimpleName();
        numbers = new int[declared.length];
        versions = new int[declared.length];
        Map<Integer, Label> taken = new HashMap<>();
        for (int i = 0; i < declared.length; i++) {
            Label label = Objects.requireNonNull(labels.get(((Enum<?>) declared[i]).name()));
            numbers[i] = FieldNumbers.ofConstant(label.name());
            versions[i] = Math.max(label.since(), Label.of(type).since());
            Label other = taken.put(numbers[i], label);
            if (other != null) {
                throw other.clashWith(label);
            }
        }
        sortedNumbers = Arrays.stream(numbers).sorted().toArray();
        constants = new Object[declared.length];
        for (int i = 0; i < declared.length; i++) {
            constants[Arrays.binarySearch(sortedNumbers, numbers[i])] = declared[i];
        }
    }

    // The ordinal is only an index into this process's tables.
    @SuppressWarnings("EnumOrdinal")
    private static int indexOf(Object constant) {
        return ((Enum<?>) constant).ordinal();
    }

    @Override
    public void write(FieldWriter out, int number, Object value) throws IOException {
        out.wire.writeEnum(number, numbers[indexOf(value)]);
    }

    @Override
    public Object read(FieldReader in) throws IOException {
        in.expect(WireFormat.WIRETYPE_VARINT);
        int number = Math.toIntExact(in.wire.readInt64());
        int index = Arrays.binarySearch(sortedNumbers, number);
        if (index < 0) {
            throw new CodecException(name + " has no constant with the number " + number
                    + ". Either a newer version has written it, or it has been removed, or renamed without @StoredAs");
        }
        in.advance();
        return constants[index];
    }

    @Override
    public String shape(List<RecordType> enclosing) {
        return "enum";
    }

    @Override
    public int versionOf(Object value) {
        return versions[indexOf(value)];
    }

    @Override
    public int newestVersion(Set<ValueType> seen) {
        return Arrays.stream(versions).max().orElse(0);
    }
}
