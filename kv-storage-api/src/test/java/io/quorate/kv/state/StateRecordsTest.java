package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class StateRecordsTest {

    /** The history follows them, and a store would skip all its deleted entries to find a key. */
    @Test
    void listingTheFamiliesDoesNotReadBeyondThem() {
        List<KeyRange> opened = new ArrayList<>();
        try (KvStore store = MemoryStores.open()) {
            store.read(view -> StateRecords.families(new EmptyState(view, opened)));
        }
        assertThat(opened).containsExactly(new KeyRange(Layout.FAMILY, Bytes.utf8("f"), Optional.of(Bytes.utf8("g"))));
    }

    /** A state without entries, which records the ranges of its cursors. */
    private record EmptyState(KvView empty, List<KeyRange> opened) implements KvView {
        @Override
        public long position() {
            return 0;
        }

        @Override
        public List<String> columnFamilies() {
            return List.of(Layout.FAMILY);
        }

        @Override
        public Optional<Bytes> get(String columnFamily, Bytes key) {
            return Optional.empty();
        }

        @Override
        public KvCursor cursor(String columnFamily) {
            return cursor(KeyRange.all(columnFamily));
        }

        @Override
        public KvCursor cursor(KeyRange range) {
            opened.add(range);
            return empty.cursor(KvStore.DEFAULT_COLUMN_FAMILY);
        }
    }
}
