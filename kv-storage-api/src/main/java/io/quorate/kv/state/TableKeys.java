package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramTable;
import io.quorate.kv.program.Scan;
import java.util.Optional;
import java.util.function.Predicate;

/** A table as its program sees it: without expired keys. */
record TableKeys(StoredTable table, RunClock clock) implements ProgramTable {

    @Override
    public Optional<Item> get(Bytes key) {
        return table.get(key).filter(this::show);
    }

    private boolean show(Item item) {
        if (clock.hasPassed(item.deadlineMillis())) {
            return false;
        }
        clock.readInTable(item.deadlineMillis());
        return true;
    }

    @Override
    public void put(Bytes key, Bytes value, long deadlineMillis) {
        table.draft().requireCapacity();
        replaced(key, clock.hasPassed(deadlineMillis) ? table.delete(key) : table.put(key, value, deadlineMillis));
    }

    private void replaced(Bytes key, long oldDeadline) {
        if (clock.hasPassed(oldDeadline)) {
            table.draft().noteExpired(table.family(), key);
        }
        table.draft().requireCapacityIfLimited();
    }

    @Override
    public void delete(Bytes key) {
        table.draft().requireCapacity();
        replaced(key, table.delete(key));
    }

    @Override
    public void scan(Bytes first, Predicate<Item> visitor) {
        scan(Scan.from(first), visitor);
    }

    @Override
    public void scan(Scan scan, Predicate<Item> visitor) {
        table.scan(scan, item -> {
            if (show(item)) {
                return visitor.test(item);
            }
            table.draft().charges().skipped();
            return true;
        });
    }

    @Override
    public long size() {
        return summary().size();
    }

    @Override
    public long sizeWithDeadline() {
        return summary().withDeadline();
    }

    private TableSummary summary() {
        TableSummary summary = table.summary();
        clock.readInTable(summary.nextDeadline());
        return summary;
    }

    @Override
    public void clear() {
        table.draft().requireCapacity();
        table.clear();
    }
}
