package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCursor;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.rocksdb.RocksIterator;

/**
 * A cursor over a RocksDB iterator. It throws on a read failure, which the iterator would report as the end of the
 * data. If the read failed only for lack of a file descriptor, the cursor creates a new iterator, and repeats the last
 * seek and the steps since then.
 */
final class RocksCursor implements KvCursor, AutoCloseable {

    private final NativeDatabase db;
    private final Supplier<RocksIterator> iterators;
    private RocksIterator entries;
    private Consumer<RocksIterator> lastSeek = unmoved -> {};

    private boolean isValid;

    /** The steps since the last seek; negative if they went backward. */
    private long steps;

    /** @param iterators creates iterators that all see the same state */
    RocksCursor(NativeDatabase db, Supplier<RocksIterator> iterators) {
        this.db = db;
        this.iterators = iterators;
        this.entries = iterators.get();
    }

    @Override
    public boolean seek(Bytes key) {
        return seekWith(iterator -> iterator.seek(key.toByteArray()));
    }

    @Override
    public boolean seekBelow(Optional<Bytes> key) {
        if (key.isEmpty()) {
            return seekWith(RocksIterator::seekToLast);
        }
        if (seekWith(iterator -> iterator.seekForPrev(key.get().toByteArray())) && key().equals(key.get())) {
            previous();
        }
        return isValid();
    }

    private boolean seekWith(Consumer<RocksIterator> seek) {
        lastSeek = seek;
        steps = 0;
        seek.accept(entries);
        checkMove();
        return isValid;
    }

    @Override
    public boolean isValid() {
        return isValid;
    }

    /** Finds out whether the last move has led to an entry. */
    private void checkMove() {
        isValid = false;
        try {
            while (!entries.isValid()) {
                if (isAtEnd()) {
                    return;
                }
                repeatMoves();
            }
            isValid = true;
        } catch (IOException e) {
            throw DamagedDatabaseException.unchecked(e);
        }
    }

    /**
     * Whether the invalid iterator has reached the end of the data. Returns false after a read failure that may be
     * retried.
     */
    private boolean isAtEnd() throws IOException {
        try {
            db.requireNoError(entries);
            return true;
        } catch (IOException e) {
            db.pauseOrThrow(e);
            return false;
        }
    }

    private void repeatMoves() {
        entries.close();
        entries = iterators.get();
        lastSeek.accept(entries);
        for (long left = Math.abs(steps); left > 0 && entries.isValid(); left--) {
            if (steps > 0) {
                entries.next();
            } else {
                entries.prev();
            }
        }
    }

    @Override
    public void next() {
        requireEntry();
        steps++;
        entries.next();
        checkMove();
    }

    @Override
    public void previous() {
        requireEntry();
        steps--;
        entries.prev();
        checkMove();
    }

    @Override
    public Bytes key() {
        requireEntry();
        return Bytes.wrap(entries.key());
    }

    @Override
    public Bytes value() {
        requireEntry();
        return Bytes.wrap(entries.value());
    }

    /**
     * Throws unless the cursor is on an entry. RocksDB does not check that an iterator is valid, and would read invalid
     * memory.
     */
    private void requireEntry() {
        if (!isValid) {
            throw new IllegalStateException("the cursor is not on an entry");
        }
    }

    @Override
    public void close() {
        isValid = false;
        entries.close();
    }
}
