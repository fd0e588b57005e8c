package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.Slice;

/**
 * Read options for a range that is not empty. An iterator with these options stops at the end of the range, instead of
 * scanning all deleted keys after it.
 */
final class Bounds implements AutoCloseable {

    private final Slice begin;
    private final @Nullable Slice end;
    private final ReadOptions reading;

    Bounds(KeyRange range) {
        begin = new Slice(range.begin().toByteArray());
        end = range.end().map(Bytes::toByteArray).map(Slice::new).orElse(null);
        reading = new ReadOptions().setIterateLowerBound(begin);
        if (end != null) {
            reading.setIterateUpperBound(end);
        }
    }

    ReadOptions reading() {
        return reading;
    }

    @Override
    public void close() {
        reading.close();
        begin.close();
        if (end != null) {
            end.close();
        }
    }
}
