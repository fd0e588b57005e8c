package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvView;
import io.quorate.kv.program.Keyspace;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The tables that exist, with their next deadlines. Changed by the applying thread.
 *
 * <p>Invariant: this can be rebuilt from the store.
 */
final class Tables {

    /** A time tick stops deleting once its changes reach this size, so that it hardly delays other commands. */
    private static final long TICK_BYTES_MAX = 256 << 10;

    private final TreeMap<String, Long> nextDeadlines = new TreeMap<>();

    void load(KvView view) {
        nextDeadlines.clear();
        for (String family : view.columnFamilies()) {
            if (StoredTable.isTable(family)) {
                track(family, view.get(family, TableSummary.KEY));
            }
        }
    }

    private void track(String table, Optional<Bytes> stored) {
        TableSummary summary = TableSummary.decode(stored);
        StateInvariant.check(
                0 <= summary.withDeadline() && summary.withDeadline() <= summary.size(),
                "a table of %d keys counts %d with a deadline",
                summary.size(),
                summary.withDeadline());
        StateInvariant.check(
                (summary.withDeadline() == 0) == (summary.nextDeadline() == Keyspace.NEVER),
                "a table with %d deadlines has the next one at %d",
                summary.withDeadline(),
                summary.nextDeadline());
        nextDeadlines.put(table, summary.nextDeadline());
    }

    /**
     * Whether any key of a column family ever had a deadline. {@code incarnation} is the version that created the
     * column family.
     */
    boolean hasDeadlines(long incarnation) {
        return !nextDeadlines.isEmpty() && nextDeadlines.containsKey(StoredTable.deadlinesFamily(incarnation));
    }

    /** A reader of the stored state with the batch's {@code changes} so far on top. */
    StateReader reader(Changes changes, Families families) {
        return new StateReader() {
            @Override
            public Optional<Bytes> get(String family, Bytes key) {
                return exists(family) ? changes.get(family, key) : Optional.empty();
            }

            @Override
            public void forEach(KeyRange range, boolean reverse, Changes.Visitor visitor) {
                if (exists(range.columnFamily())) {
                    changes.forEach(range, reverse, visitor);
                }
            }

            @Override
            public Optional<Long> incarnation(String family) {
                return Optional.ofNullable(families.find(family));
            }

            @Override
            public boolean exists(String family) {
                return nextDeadlines.containsKey(family) || families.find(family) != null;
            }
        };
    }

    /** Adds a draft's changes of tables to the changes of the batch. */
    void write(Draft draft, Changes changes) {
        draft.families().forEach((family, overlay) -> {
            if (StoredTable.isTable(family)) {
                write(family, overlay, changes);
            }
        });
    }

    private void write(String table, Overlay overlay, Changes changes) {
        if (overlay.isFresh() && nextDeadlines.remove(table) != null) {
            changes.dropFamily(table);
        }
        if (overlay.values().isEmpty()) {
            return;
        }
        if (nextDeadlines.putIfAbsent(table, Keyspace.NEVER) == null) {
            changes.createFamily(table);
        }
        overlay.values().forEach((key, value) -> changes.write(table, key, value));
        Optional<Bytes> summary = overlay.values().get(TableSummary.KEY);
        if (summary != null) {
            track(table, summary);
        }
    }

    /** Deletes a bounded number of expired keys in a draft, beginning with the table that has the oldest deadline. */
    void expire(long nowMillis, Draft draft) {
        nextDeadlines.entrySet().stream()
                .filter(table -> table.getValue() <= nowMillis)
                .sorted(Map.Entry.comparingByValue())
                .forEachOrdered(table -> new StoredTable(draft, table.getKey()).expire(nowMillis, TICK_BYTES_MAX));
    }

    /** The earliest deadline in the tables whose names match; {@link Keyspace#NEVER} if there is none. */
    long nextDeadline(Predicate<String> names) {
        long next = Keyspace.NEVER;
        for (Map.Entry<String, Long> table : nextDeadlines.entrySet()) {
            if (names.test(table.getKey())) {
                next = Math.min(next, table.getValue());
            }
        }
        return next;
    }
}
