package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramTable;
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
        if (clock.hasPassed(deadlineMillis)) {
            table.delete(key);
        } else {
            table.put(key, value, deadlineMillis);
        }
        checkLimitedRun();
    }

    /**
     * A run with a limit fails at the write that is too much, so that it can tell which one it was.
     */
    private void checkLimitedRun() {
        if (table.draft().charges().work().isLimited()) {
            table.draft().requireCapacity();
        }
    }

    @Override
    public void delete(Bytes key) {
        table.draft().requireCapacity();
        table.delete(key);
        checkLimitedRun();
    }

    @Override
    public void scan(Bytes first, Predicate<Item> visitor) {
        table.scan(
                first,
                item -> {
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
