package io.quorate.store.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** One state of the underlying store, which does not change while it is read. */
interface CommittedRows {

    Optional<Bytes> get(Bytes key);

    /** Begins to read a range. */
    Iterator<KvEntry> scan(KeyRange range, boolean isReverse);

    /** For the thread that commits: it holds no cursor, since a command may begin any number. */
    record OfStore(KvStore store) implements CommittedRows {

        private static final int PAGE_MIN = 8;
        private static final int PAGE_MAX = 1_024;

        private record Page(KeyRange range, int limit, RangeResult result) {}

        @Override
        public Optional<Bytes> get(Bytes key) {
            return store.get(Layout.FAMILY, key);
        }

        @Override
        public Iterator<KvEntry> scan(KeyRange range, boolean isReverse) {
            return new Iterator<>() {
                private Page page = read(range, PAGE_MIN, isReverse);
                private int next;

                @Override
                public boolean hasNext() {
                    List<KvEntry> entries = page.result.entries();
                    if (next == entries.size() && page.result.hasMore()) {
                        Bytes last = entries.get(next - 1).key();
                        KeyRange rest = Scan.beyond(page.range, last, isReverse);
                        page = read(rest, Math.min(PAGE_MAX, 2 * page.limit), isReverse);
                        next = 0;
                    }
                    return next < page.result.entries().size();
                }

                @Override
                public KvEntry next() {
                    return page.result.entries().get(next++);
                }
            };
        }

        private Page read(KeyRange range, int limit, boolean isReverse) {
            return new Page(
                    range,
                    limit,
                    store.range(new RangeQuery(Layout.FAMILY, range.begin(), range.end(), limit, isReverse, false)));
        }
    }

    /** For a query. */
    record OfView(KvView view) implements CommittedRows {

        @Override
        public Optional<Bytes> get(Bytes key) {
            return view.get(Layout.FAMILY, key);
        }

        @Override
        public Iterator<KvEntry> scan(KeyRange range, boolean isReverse) {
            KvCursor cursor = view.cursor(range);
            boolean isAny =
                    !range.isEmpty() && (isReverse ? cursor.seekBelow(range.end()) : cursor.seek(range.begin()));
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return isAny && cursor.isValid() && Scan.contains(range, cursor.key());
                }

                @Override
                public KvEntry next() {
                    KvEntry entry = new KvEntry(cursor.key(), cursor.value());
                    if (isReverse) {
                        cursor.previous();
                    } else {
                        cursor.next();
                    }
                    return entry;
                }
            };
        }
    }
}
