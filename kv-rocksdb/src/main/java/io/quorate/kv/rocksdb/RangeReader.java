package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvView;
import io.quorate.kv.RangePage;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;

/** Reads one page of a range. */
final class RangeReader {

    private RangeReader() {}

    static RangeResult read(KvView view, RangeQuery query) {
        KvCursor entries = view.cursor(query.range());
        RangePage page = new RangePage(query);
        if (query.range().isEmpty()) {
            return page.result();
        }
        if (query.reverse()) {
            entries.seekBelow(query.end());
        } else {
            entries.seek(query.begin());
        }
        while (entries.isValid() && page.add(entries.key(), query.keysOnly() ? Bytes.EMPTY : entries.value())) {
            if (query.reverse()) {
                entries.previous();
            } else {
                entries.next();
            }
        }
        return page.result();
    }
}
