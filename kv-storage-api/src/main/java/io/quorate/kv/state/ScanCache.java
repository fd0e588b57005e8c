package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Caches the ranges that one command has scanned in the underlying state, which does not change during the command. The
 * cache affects no result.
 *
 * <p>A store has to skip over deleted keys until it compacts them. That work cannot count towards a program's work
 * limit, since it differs between replicas. With this cache, a command that scans a range many times causes that work
 * only once.
 */
final class ScanCache {

    private static final long BYTES_MAX = 8 << 20;
    private static final int VALUE_BYTES_MAX = 1 << 10;

    /** The maximum number of rows that one scan adds to the cache, so that caching hardly slows a long scan. */
    private static final int ROWS_OF_READ_MAX = 2_048;

    /** The approximate heap size of a row or range, excluding its bytes. */
    private static final int OVERHEAD_BYTES = 160;

    /**
     * A stored key.
     *
     * @param value empty if the row comes from the cache, and its value is too large to keep
     */
    record Row(Bytes key, int valueBytes, Optional<Bytes> value) {}

    /** The cached ranges, with all their rows. */
    private static final class Contents {
        final RangeSet ranges = new RangeSet();
        final Map<String, TreeMap<Bytes, Row>> rows = new HashMap<>();
        long bytes;

        TreeMap<Bytes, Row> rowsOf(KeyRange range) {
            return rows.computeIfAbsent(range.columnFamily(), name -> new TreeMap<>());
        }
    }

    /** The underlying state, without the changes of the command. */
    interface Source {
        void forEach(KeyRange range, boolean reverse, Changes.Visitor visitor);
    }

    private final Source source;

    /**
     * The cached data. When it is full, it is replaced instead of cleared, so that a scan in progress can still use the
     * old object.
     */
    private Contents contents = new Contents();

    ScanCache(Source source) {
        this.source = source;
    }

    /** Visits the rows of a range in order, while the visitor returns true. The visitor may start a nested scan. */
    void forEach(KeyRange range, boolean reverse, Predicate<Row> visitor) {
        KeyRange rest = range;
        boolean continues = true;
        while (continues && !rest.isEmpty()) {
            RangeSet.Piece piece = reverse ? contents.ranges.lastPiece(rest) : contents.ranges.firstPiece(rest);
            continues = piece.isInside()
                    ? replay(contents, piece.range(), reverse, visitor)
                    : new Reading(piece.range(), reverse, visitor).run();
            rest = piece.rest();
        }
    }

    private static boolean replay(Contents cached, KeyRange range, boolean reverse, Predicate<Row> visitor) {
        NavigableMap<Bytes, Row> rows = Overlay.inOrder(cached.rowsOf(range), range, reverse);
        for (Map.Entry<Bytes, Row> next = rows.firstEntry(); next != null; next = rows.higherEntry(next.getKey())) {
            if (!visitor.test(next.getValue())) {
                return false;
            }
        }
        return true;
    }

    /** Reads a range from the source, and caches its first rows. */
    private final class Reading implements Changes.Visitor {
        private final Contents target = contents;
        private final KeyRange range;
        private final boolean reverse;
        private final Predicate<Row> visitor;
        private int rows;
        private Bytes lastCached = Bytes.EMPTY;
        private boolean continues = true;

        Reading(KeyRange range, boolean reverse, Predicate<Row> visitor) {
            this.range = range;
            this.reverse = reverse;
            this.visitor = visitor;
        }

        /** Reads the range, and returns whether the visitor wants more rows. */
        boolean run() {
            source.forEach(range, reverse, this);
            boolean isComplete = continues && rows <= ROWS_OF_READ_MAX;
            Bytes begin = isComplete || !reverse ? range.begin() : lastCached;
            Optional<Bytes> end = isComplete || reverse ? range.end() : Optional.of(KeyRange.after(lastCached));
            if (reserve(begin.size() + end.map(Bytes::size).orElse(0))) {
                target.ranges.add(new KeyRange(range.columnFamily(), begin, end));
            }
            return continues;
        }

        @Override
        public boolean entry(Bytes key, Bytes value) {
            Row row = new Row(key, value.size(), Optional.of(value));
            boolean isSmall = value.size() <= VALUE_BYTES_MAX;
            if (++rows <= ROWS_OF_READ_MAX && reserve(key.size() + (isSmall ? value.size() : 0))) {
                lastCached = key;
                target.rowsOf(range).put(key, isSmall ? row : new Row(key, value.size(), Optional.empty()));
            }
            continues = visitor.test(row);
            return continues;
        }

        private boolean reserve(int bytes) {
            target.bytes += OVERHEAD_BYTES + (long) bytes;
            if (target == contents && target.bytes > BYTES_MAX) {
                contents = new Contents();
            }
            return target == contents;
        }
    }
}
