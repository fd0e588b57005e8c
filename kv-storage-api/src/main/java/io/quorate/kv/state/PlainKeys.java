package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.Scan;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * A program's private keys, as a {@link PlainTable}. It stores rows as a {@link StoredTable} does, but without
 * deadlines and without a {@link TableSummary}.
 */
record PlainKeys(Draft draft, String family) implements PlainTable {

    @Override
    public Optional<Bytes> get(Bytes key) {
        return draft.get(family, StoredTable.rowKey(key));
    }

    @Override
    public void put(Bytes key, Bytes value) {
        beginWrite();
        draft.put(family, StoredTable.rowKey(key), value);
        draft.requireCapacityIfLimited();
    }

    @Override
    public void delete(Bytes key) {
        draft.requireCapacity();
        if (draft.exists(family)) {
            draft.delete(family, StoredTable.rowKey(key));
            draft.requireCapacityIfLimited();
        }
    }

    private void beginWrite() {
        draft.requireCapacity();
        if (!draft.exists(family)) {
            draft.charges().resetTable(family);
        }
    }

    @Override
    public void scan(Scan scan, BiPredicate<Bytes, Bytes> visitor) {
        StoredTable.forEachRow(draft, family, scan, visitor::test);
    }

    @Override
    public void clear() {
        draft.requireCapacity();
        draft.clear(family);
    }
}
