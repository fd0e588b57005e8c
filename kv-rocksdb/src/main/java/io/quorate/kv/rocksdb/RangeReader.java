package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.RangePage;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import java.io.IOException;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksIterator;

/** Reads a range with one iterator, which sees a point-in-time view. */
final class RangeReader {

    private RangeReader() {}

    static RangeResult read(Contents contents, ColumnFamilyHandle family, RangeQuery query)
            throws IOException {
        if (query.end().isPresent() && query.end().get().equals(query.begin())) {
            return new RangeResult(List.of(), false);
        }
        while (true) {
            try (Bounds bounds = new Bounds(query.range());
                    RocksIterator entries = contents.iterator(family, bounds.reading())) {
                RangeResult result = firstOf(entries, query);
                contents.db().requireNoError(entries);
                return result;
            } catch (IOException e) {
                contents.db().pauseOrThrow(e);
            }
        }
    }

    private static RangeResult firstOf(RocksIterator entries, RangeQuery query) {
        RangePage page = new RangePage(query);
        if (query.reverse()) {
            entries.seekToLast();
        } else {
            entries.seekToFirst();
        }
        while (entries.isValid()) {
            Bytes value = query.keysOnly() ? Bytes.EMPTY : Bytes.wrap(entries.value());
            if (!page.add(Bytes.wrap(entries.key()), value)) {
                break;
            }
            if (query.reverse()) {
                entries.prev();
            } else {
                entries.next();
            }
        }
        return page.result();
    }
}
