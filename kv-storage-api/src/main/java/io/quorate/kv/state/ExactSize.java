package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import io.quorate.kv.PositionedOperation;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The exact size of the keys and values in a store, without its history and sessions. It costs a read for each write,
 * so it is kept only once {@link #countMore} is called. That reads the existing keys in steps, while writes go on. It
 * affects no result. Thread-safe.
 *
 * <p>Invariant: a family's count covers exactly its keys below {@link Count#next}.
 */
final class ExactSize {
    private static final long STEP_BYTES = 1 << 20;
    private static final int STEP_KEYS = 5_000;
    private static final long WAIT_MILLIS = 100;

    private static final class Count {
        long bytes;

        /** The first key that is not counted; null if all are. */
        @Nullable
        Bytes next;

        Count(@Nullable Bytes next) {
            this.next = next;
        }
    }

    /** The sizes of the keys that a batch has written to a family. */
    private record Written(boolean isFresh, Map<Bytes, Long> sizes) {
        Written(boolean isFresh) {
            this(isFresh, new HashMap<>());
        }
    }

    private final KvStore store;

    /** Fair, so that the count and the applying thread take turns. */
    private final Lock lock = new ReentrantLock(true);

    /** Empty while nothing is counted; else it has at least the default family. */
    private final TreeMap<String, Count> counts = new TreeMap<>();

    private volatile long bytes;

    ExactSize(KvStore store) {
        this.store = store;
    }

    /** The size of what is counted so far. */
    long bytes() {
        return bytes;
    }

    /** Counts some more keys, and returns whether all are counted. */
    boolean countMore() throws InterruptedException {
        // A write may wait long for disk space, and the caller's thread has other work.
        if (!lock.tryLock(WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
            return false;
        }
        try {
            if (counts.isEmpty()) {
                store.columnFamilies().forEach(family -> counts.put(family, new Count(Bytes.EMPTY)));
                counts.remove(Layout.FAMILY);
            }
            for (Map.Entry<String, Count> family : counts.entrySet()) {
                Bytes next = family.getValue().next;
                if (next != null) {
                    store.read(view ->
                            countFrom(view, new KeyRange(family.getKey(), next, Optional.empty()), family.getValue()));
                    publish();
                    return false;
                }
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    private static Count countFrom(KvView view, KeyRange rest, Count count) {
        KvCursor cursor = view.cursor(rest);
        long found = 0;
        cursor.seek(rest.begin());
        for (int keys = 0; cursor.isValid() && keys < STEP_KEYS && found < STEP_BYTES; keys++) {
            found += (long) cursor.key().size() + cursor.value().size();
            cursor.next();
        }
        count.next = cursor.isValid() ? cursor.key() : null;
        count.bytes += found;
        return count;
    }

    /** As {@link KvStore#apply}. */
    List<KvOutcome> apply(List<PositionedOperation> operations) {
        lock.lock();
        try {
            if (!counts.isEmpty()) {
                Map<String, Written> batch = new HashMap<>();
                operations.forEach(each -> count(each.operation(), batch));
                publish();
            }
            return store.apply(operations);
        } finally {
            lock.unlock();
        }
    }

    private void count(KvOperation operation, Map<String, Written> batch) {
        String family = operation.columnFamily();
        if (family.equals(Layout.FAMILY)) {
            return;
        }
        if (operation instanceof KvOperation.Put put) {
            count(family, put.key(), (long) put.key().size() + put.value().size(), batch);
        } else if (operation instanceof KvOperation.Delete delete) {
            count(family, delete.key(), 0, batch);
        } else if (operation instanceof KvOperation.CreateColumnFamily) {
            counts.put(family, new Count(null));
            batch.put(family, new Written(true));
        } else {
            counts.remove(family);
        }
    }

    private void count(String family, Bytes key, long size, Map<String, Written> batch) {
        Count count = counts.get(family);
        if (count == null || (count.next != null && key.compareTo(count.next) >= 0)) {
            return;
        }
        Written written = batch.computeIfAbsent(family, name -> new Written(false));
        Long before = written.sizes().put(key, size);
        if (before == null) {
            before = written.isFresh()
                    ? 0L
                    : store.get(family, key)
                            .map(value -> (long) key.size() + value.size())
                            .orElse(0L);
        }
        count.bytes += size - before;
    }

    private void publish() {
        bytes = counts.values().stream().mapToLong(count -> count.bytes).sum();
    }

    /** As {@link KvStore#restore}. The count then begins again. */
    void restore(long position, InputStream in) throws IOException {
        lock.lock();
        try {
            store.restore(position, in);
        } finally {
            forget();
            lock.unlock();
        }
    }

    /** Stops counting. */
    void forget() {
        lock.lock();
        try {
            counts.clear();
            bytes = 0;
        } finally {
            lock.unlock();
        }
    }
}
