package io.quorate.kv.rocksdb;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.LongStream;
import org.rocksdb.ColumnFamilyHandle;

/**
 * Column families that are created in RocksDB before they are needed, and have no name in the store
 * yet.
 */
final class SpareFamilies {

    /** Each creation of families adds one extra spare for every this many existing families. */
    private static final int SPARE_PART = 8;

    private record Spare(long id, ColumnFamilyHandle handle) {}

    private final NativeDatabase db;
    private final ArrayDeque<Spare> spare = new ArrayDeque<>();

    /** The spare families that the write in progress has taken. */
    private final List<Spare> taken = new ArrayList<>();

    /** No family of RocksDB has this id or a larger one. */
    private long nextId;

    SpareFamilies(NativeDatabase db, Collection<Family> named) {
        this.db = db;
        this.nextId = named.stream().mapToLong(family -> family.id() + 1).max().orElse(0);
    }

    /** Adds an empty family that the previous process has left behind. */
    void adopt(long id, ColumnFamilyHandle handle) {
        spare.add(new Spare(id, handle));
        nextId = Math.max(nextId, id + 1);
    }

    int size() {
        return spare.size();
    }

    /**
     * Creates at least {@code needed} spare families. RocksDB rewrites the options of all families
     * at each creation, so the more families exist, the more spares this creates at once.
     */
    void create(int needed, int existing) throws IOException {
        long id = nextId;
        // Advance the id before creating the families: after a failure the families may exist until
        // the next start, so their ids must not be reused.
        nextId += needed + existing / SPARE_PART;
        List<String> names = LongStream.range(id, nextId).mapToObj(Family::nativeName).toList();
        for (ColumnFamilyHandle handle : db.createFamilies(names)) {
            spare.add(new Spare(id++, handle));
        }
    }

    Family take(String name) {
        Spare next = spare.removeFirst();
        taken.add(next);
        return new Family(name, next.id(), next.handle());
    }

    /**
     * Gives up for good the spare families that {@link #take} has handed to a write, because that
     * write has succeeded.
     */
    void keepTaken() {
        taken.clear();
    }

    /**
     * Makes the families that {@link #take} has handed to a write spare again, because that write
     * has failed.
     */
    void returnTaken() {
        spare.addAll(taken);
        taken.clear();
    }
}
