package io.quorate.kv;

import io.quorate.api.Bytes;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The rules for column families, which are the same in every store. */
public final class ColumnFamilies {

    /**
     * The maximum length of a name, not counting {@link #HIDDEN_PREFIX}. Names are ASCII, so this is also their maximum
     * size in bytes.
     */
    public static final int NAME_BYTES_MAX = 64;

    /** The first character of the names of column families that clients do not see. */
    public static final String HIDDEN_PREFIX = "~";

    private static final Pattern NAME = Pattern.compile(HIDDEN_PREFIX + "?[A-Za-z0-9_.-]{1," + NAME_BYTES_MAX + "}");

    private ColumnFamilies() {}

    /** Whether the column family is hidden from clients. */
    public static boolean isHidden(String name) {
        return name.startsWith(HIDDEN_PREFIX);
    }

    /**
     * Validates an operation, given the names of all {@code existing} column families. Returns the error that the
     * operation would get, or empty if it is valid.
     */
    public static Optional<KvError> problem(KvOperation operation, Set<String> existing) {
        return operation.dispatch(new Check(existing));
    }

    private record Check(Set<String> existing) implements KvOperation.Handler<Optional<KvError>> {
        @Override
        public Optional<KvError> onPut(KvOperation.Put put) {
            return problemWithKey(put.columnFamily(), put.key());
        }

        @Override
        public Optional<KvError> onDelete(KvOperation.Delete delete) {
            return problemWithKey(delete.columnFamily(), delete.key());
        }

        @Override
        public Optional<KvError> onCreateColumnFamily(KvOperation.CreateColumnFamily create) {
            String name = create.columnFamily();
            if (!NAME.matcher(name).matches()) {
                return Optional.of(new KvError.Invalid(
                        "column family '" + name + "' is not 1 to 64 letters, digits, '_', '.' or '-'"));
            }
            return existing.contains(name) ? Optional.of(new KvError.ColumnFamilyExists(name)) : Optional.empty();
        }

        @Override
        public Optional<KvError> onDropColumnFamily(KvOperation.DropColumnFamily drop) {
            Optional<KvError> unknown = unknown(drop.columnFamily());
            return unknown.isEmpty() && drop.columnFamily().equals(KvStore.DEFAULT_COLUMN_FAMILY)
                    ? Optional.of(new KvError.Invalid("column family 'default' cannot be dropped"))
                    : unknown;
        }

        private Optional<KvError> problemWithKey(String family, Bytes key) {
            Optional<KvError> unknown = unknown(family);
            return unknown.isEmpty() && key.isEmpty() ? Optional.of(new KvError.EmptyKey()) : unknown;
        }

        private Optional<KvError> unknown(String family) {
            return existing.contains(family) ? Optional.empty() : Optional.of(new KvError.UnknownColumnFamily(family));
        }
    }
}
