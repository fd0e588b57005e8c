package io.quorate.kv.rocksdb;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.rocksdb.ColumnFamilyHandle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The RocksDB families of a database. Each is in use under a name, spare, or dropped. A spare family is empty: it was
 * created in advance, or emptied when its column family was dropped. A dropped one waits to be removed. Creating and
 * removing families is slow, since RocksDB rewrites the options of all families each time, so both happen in batches.
 *
 * <p>The callers of {@link #create} and {@link #removeDropped} exclude each other. Both may run beside a write.
 */
final class FamilyPool {

    private static final Logger LOG = LoggerFactory.getLogger(FamilyPool.class);

    /** While there are this many spare families, no dropped one is emptied to join them. */
    static final int SPARES_MAX = 64;

    private final NativeDatabase db;

    /** The families that are not removed, by their ids. */
    private final Map<Long, ColumnFamilyHandle> all = new HashMap<>();

    private final ArrayDeque<Long> spare = new ArrayDeque<>();

    /** The spare families that the write in progress has taken. */
    private final List<Long> taken = new ArrayList<>();

    /** The position at which each dropped family was dropped. */
    private final Map<Family, Long> dropped = new HashMap<>();

    /** No family of RocksDB has this id or a larger one. */
    private long nextId;

    FamilyPool(NativeDatabase db, Collection<Family> named) {
        this.db = db;
        named.forEach(family -> all.put(family.id(), family.handle()));
        this.nextId = named.stream().mapToLong(family -> family.id() + 1).max().orElse(0);
    }

    /** Adds an empty family to the spare ones. */
    synchronized void adopt(long id, ColumnFamilyHandle handle) {
        all.put(id, handle);
        spare.addLast(id);
        nextId = Math.max(nextId, id + 1);
    }

    synchronized int spares() {
        return spare.size();
    }

    synchronized boolean hasDropped() {
        return !dropped.isEmpty();
    }

    /** Creates spare families. */
    void create(int count) throws IOException {
        long id = allocateIds(count);
        List<String> names =
                LongStream.range(id, id + count).mapToObj(Family::nativeName).toList();
        for (ColumnFamilyHandle handle : db.createFamilies(names)) {
            adopt(id++, handle);
        }
    }

    /** After a failed creation the families may exist until the next start, so no id is reused. */
    private synchronized long allocateIds(int count) {
        nextId += count;
        return nextId - count;
    }

    /** Hands a spare family to the write in progress. */
    synchronized Family take(String name) {
        long id = spare.removeFirst();
        taken.add(id);
        return new Family(name, id, requireNonNull(all.get(id)));
    }

    /** Records what a successful write has done to families. */
    synchronized void written(PendingWrite change) {
        taken.clear();
        change.emptied().forEach(family -> spare.addFirst(family.id()));
        change.dropped().forEach(family -> dropped.put(family, change.position()));
    }

    /** Makes the families that a failed write has taken spare again. */
    synchronized void returnTaken() {
        spare.addAll(taken);
        taken.clear();
    }

    /**
     * The families that a flush must cover, if RocksDB has accepted the writes up to a position: all but those that
     * were dropped by then. A write during the flush may take any spare family.
     */
    synchronized List<ColumnFamilyHandle> toFlush(long acceptedPosition) {
        Map<Long, ColumnFamilyHandle> needed = new HashMap<>(all);
        droppedThrough(acceptedPosition).forEach(family -> needed.remove(family.id()));
        List<ColumnFamilyHandle> handles = new ArrayList<>(needed.values());
        handles.add(db.system());
        return handles;
    }

    /** The families that were dropped up to a position, and are not removed yet. */
    synchronized List<Family> droppedThrough(long position) {
        return dropped.entrySet().stream()
                .filter(drop -> drop.getValue() <= position)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Removes the dropped families that no crash brings back, and that no view reads. */
    void removeDropped(long durablePosition, Predicate<Family> isViewed) {
        List<Family> unused = droppedThrough(durablePosition).stream()
                .filter(isViewed.negate())
                .toList();
        unused.forEach(this::forget);
        try {
            db.dropFamilies(unused.stream().map(Family::handle).toList());
        } catch (IOException e) {
            LOG.warn(
                    "column families {} leave files behind until a restart",
                    unused.stream().map(Family::name).toList(),
                    e);
        }
    }

    private synchronized void forget(Family family) {
        dropped.remove(family);
        all.remove(family.id());
    }
}
