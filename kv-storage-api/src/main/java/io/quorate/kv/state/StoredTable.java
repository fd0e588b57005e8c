package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.ColumnFamilies;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.Keyspace.Item;
import io.quorate.kv.program.Scan;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A table in a hidden column family, including its expired keys. A one-letter prefix distinguishes the stored keys:
 * {@code "r" + key} holds the deadline and the value of a key, {@code "d" + deadline + key} indexes the keys that
 * expire, and {@code "m"} holds the {@link TableSummary}.
 *
 * <p>A table either belongs to a program, or holds the deadlines of one client column family. In the second case, each
 * value is the name of that column family.
 */
record StoredTable(Draft draft, String family) {

    private static final String OF_PROGRAM = ColumnFamilies.HIDDEN_PREFIX + "p.";
    private static final String OF_DEADLINES = ColumnFamilies.HIDDEN_PREFIX + "ttl.";
    private static final Bytes ROWS = Bytes.utf8("r");
    private static final Bytes DEADLINES = Bytes.utf8("d");
    private static final Bytes DEADLINES_END = Bytes.utf8("e");

    static StoredTable ofProgram(Draft draft, String program, String name) {
        return new StoredTable(draft, OF_PROGRAM + program + "." + name);
    }

    /** The column family of a {@link PlainKeys plain table}. No other table's name has this suffix. */
    static String plainFamily(String program, String name) {
        return OF_PROGRAM + program + "." + name + "_";
    }

    /**
     * The program that a table belongs to, taken from the name of the table's column family, which ends with
     * {@code .PROGRAM.TABLE}.
     */
    static String programOf(String family) {
        return family.substring(OF_PROGRAM.length(), family.lastIndexOf('.'));
    }

    /** The name of a table, as its program uses it. */
    static String nameOf(String family) {
        return family.substring(family.lastIndexOf('.') + 1);
    }

    static Bytes rowKey(Bytes key) {
        return ROWS.concat(key);
    }

    /** The inverse of {@link #rowKey}. */
    static Bytes keyOf(Bytes rowKey) {
        return rowKey.slice(ROWS.size(), rowKey.size());
    }

    /** The keys of those stored keys that are rows. */
    static List<Bytes> keysOfRows(Collection<Bytes> storedKeys) {
        return storedKeys.stream()
                .filter(key -> key.startsWith(ROWS))
                .map(StoredTable::keyOf)
                .toList();
    }

    /** Whether a column family is a table of this program, and not a plain one. */
    static boolean isProgramTable(String family, String program) {
        return family.startsWith(OF_PROGRAM + program + ".") && !family.endsWith("_");
    }

    /** Visits the stored rows of a table with their keys. */
    static void forEachRow(Draft draft, String family, Scan scan, Changes.Visitor visitor) {
        draft.forEach(
                family,
                new Scan(rowKey(scan.first()), scan.end().map(StoredTable::rowKey), scan.isBackward()),
                (storedKey, row) -> visitor.entry(keyOf(storedKey), row));
    }

    /** The table of deadlines for the client column family that was created at the version {@code incarnation}. */
    static StoredTable ofDeadlines(Draft draft, long incarnation) {
        return new StoredTable(draft, deadlinesFamily(incarnation));
    }

    /** The deadlines of a column family; empty if there is no column family of this name. */
    static Optional<StoredTable> deadlinesOf(Draft draft, String columnFamily) {
        return draft.incarnation(columnFamily).map(created -> ofDeadlines(draft, created));
    }

    static String deadlinesFamily(long incarnation) {
        return OF_DEADLINES + incarnation;
    }

    static boolean isTable(String family) {
        return family.startsWith(OF_PROGRAM) || holdsDeadlines(family);
    }

    static boolean holdsDeadlines(String family) {
        return family.startsWith(OF_DEADLINES);
    }

    TableSummary summary() {
        return TableSummary.decode(draft.get(family, TableSummary.KEY));
    }

    Optional<Item> get(Bytes key) {
        return draft.get(family, ROWS.concat(key)).map(row -> item(key, row));
    }

    private static Item item(Bytes key, Bytes row) {
        return new Item(key, row.slice(Long.BYTES, row.size()), Layout.number(row, 0));
    }

    long deadline(Bytes key) {
        return get(key).map(Item::deadlineMillis).orElse(Keyspace.NEVER);
    }

    /** Sets a key, and returns its old deadline. */
    long put(Bytes key, Bytes value, long deadline) {
        Bytes storedKey = ROWS.concat(key);
        Optional<Bytes> old = draft.get(family, storedKey);
        draft.put(family, storedKey, Layout.number(deadline).concat(value));
        long oldDeadline = old.isEmpty() ? Keyspace.NEVER : Layout.number(old.get(), 0);
        if (old.isEmpty() || oldDeadline != deadline) {
            index(key, old.isEmpty() ? 1 : 0, oldDeadline, deadline);
        }
        return oldDeadline;
    }

    /** Removes a key, and returns its old deadline. */
    long delete(Bytes key) {
        Optional<Item> old = get(key);
        old.ifPresent(this::delete);
        return old.map(Item::deadlineMillis).orElse(Keyspace.NEVER);
    }

    private void delete(Item item) {
        draft.delete(family, ROWS.concat(item.key()));
        index(item.key(), -1, item.deadlineMillis(), Keyspace.NEVER);
    }

    private void index(Bytes key, int addedKeys, long oldDeadline, long newDeadline) {
        if (oldDeadline != Keyspace.NEVER) {
            draft.delete(family, byDeadline(oldDeadline, key));
        }
        if (newDeadline != Keyspace.NEVER) {
            draft.put(family, byDeadline(newDeadline, key), Bytes.EMPTY);
        }
        Optional<Bytes> summary = draft.get(family, TableSummary.KEY);
        if (summary.isEmpty()) {
            draft.charges().resetTable(family);
        }
        draft.put(
                family,
                TableSummary.KEY,
                TableSummary.decode(summary)
                        .changed(addedKeys, oldDeadline, newDeadline)
                        .encode());
    }

    private static Bytes byDeadline(long deadline, Bytes key) {
        return DEADLINES.concat(Layout.number(deadline)).concat(key);
    }

    void clear() {
        draft.clear(family);
    }

    void scan(Scan scan, Predicate<Item> visitor) {
        forEachRow(draft, family, scan, (key, row) -> visitor.test(item(key, row)));
    }

    /**
     * Deletes expired keys, the oldest first, until the draft's changes reach {@code draftBytesMax}. If this table
     * holds the deadlines of a client column family, the keys are deleted from that column family too.
     */
    void expire(long nowMillis, long draftBytesMax) {
        // Start at the summary's lower bound for the deadlines, so that the scan need not skip over
        // the index entries that were deleted earlier.
        Bytes first = byDeadline(summary().nextDeadline(), Bytes.EMPTY);
        draft.forEach(family, Scan.between(first, DEADLINES_END), (storedKey, nothing) -> {
            long deadline = Layout.number(storedKey, DEADLINES.size());
            if (deadline > nowMillis || draft.changedBytes() >= draftBytesMax) {
                TableSummary left = summary();
                draft.put(
                        family,
                        TableSummary.KEY,
                        new TableSummary(left.size(), left.withDeadline(), deadline).encode());
                return false;
            }
            Bytes key = storedKey.slice(first.size(), storedKey.size());
            if (holdsDeadlines(family)) {
                draft.delete(get(key).orElseThrow().value().toUtf8(), key);
            } else {
                draft.noteExpired(family, key);
            }
            delete(new Item(key, Bytes.EMPTY, deadline));
            return true;
        });
    }
}
