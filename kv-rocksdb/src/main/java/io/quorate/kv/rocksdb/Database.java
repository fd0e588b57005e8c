package io.quorate.kv.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.rocksdb.ColumnFamilyHandle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One database of a store, with its column families and open views. It is either the current one,
 * or one that a restore has replaced while snapshots still read it.
 *
 * <p>Invariant: {@link #families}, the {@link Catalog} and the applied position always agree, as
 * seen by other threads and after a crash.
 */
final class Database {

    /** Spare families are created ahead of use, at most one for this many existing ones. */
    private static final int SPARE_PART = 8;

    private static final Logger LOG = LoggerFactory.getLogger(Database.class);

    private final NativeDatabase db;
    private final boolean logged;
    private final Set<PinnedView> views = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The subset of {@link #views} that is aborted when this database is replaced. */
    private final Set<PinnedView> held = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Replaced as a whole, never modified. */
    private volatile TreeMap<String, Family> families;

    /** The position of the last operation in the database. */
    private volatile long position;

    /** No crash rolls the database back below this position. */
    private volatile long durablePosition;

    /** No family of RocksDB has this id or a larger one. */
    private long nextId;

    /** Families of RocksDB that have no name yet. */
    private final ArrayDeque<Spare> spare = new ArrayDeque<>();

    /** The spare families that the write in progress has taken. */
    private final List<Spare> taken = new ArrayList<>();

    private record Spare(long id, ColumnFamilyHandle handle) {}

    /**
     * Dropped families that a crash may bring back or that a view still reads, each with the
     * position of its drop.
     */
    private final Map<Family, Long> dropped = new LinkedHashMap<>();

    private boolean closed;
    private boolean retired;
    private Runnable whenClosed = () -> {};

    /** Takes over an open database whose data is all durable. */
    Database(
            NativeDatabase db,
            boolean logged,
            TreeMap<String, Family> families,
            long position,
            long nextId) {
        this.db = db;
        this.logged = logged;
        this.families = families;
        this.position = position;
        this.durablePosition = position;
        this.nextId = nextId;
    }

    /** Opens a database as the last process left it. */
    static Database open(Path directory, RocksTuning tuning) throws IOException {
        return open(NativeDatabase.open(directory, tuning), tuning, true);
    }

    /** Opens a database read-only. */
    static Database openReadOnly(Path directory, RocksTuning tuning) throws IOException {
        return open(NativeDatabase.openReadOnly(directory, tuning), tuning, false);
    }

    private static Database open(NativeDatabase db, RocksTuning tuning, boolean writes)
            throws IOException {
        try {
            return read(db, tuning, writes);
        } catch (IOException | RuntimeException e) {
            db.close();
            throw e;
        }
    }

    private static Database read(NativeDatabase db, RocksTuning tuning, boolean writes)
            throws IOException {
        Catalog catalog = Catalog.read(db);
        Map<String, ColumnFamilyHandle> unclaimed = new TreeMap<>(db.found());
        TreeMap<String, Family> families = new TreeMap<>();
        long nextId = 0;
        for (Map.Entry<String, Long> entry : catalog.ids().entrySet()) {
            long id = entry.getValue();
            ColumnFamilyHandle handle = unclaimed.remove(Family.nativeName(id));
            if (handle == null) {
                throw new DamagedDatabaseException(
                        db.directory(),
                        "is damaged: column family '" + entry.getKey() + "' is missing",
                        null);
            }
            families.put(entry.getKey(), new Family(entry.getKey(), id, handle));
            nextId = Math.max(nextId, id + 1);
        }
        requireOwnFamilies(db, unclaimed);
        if (writes) {
            // Spare families, and those whose creation or removal was interrupted by a crash.
            db.dropFamilies(List.copyOf(unclaimed.values()));
        }
        return new Database(db, tuning.logged(), families, catalog.position(), nextId);
    }

    private static void requireOwnFamilies(
            NativeDatabase db, Map<String, ColumnFamilyHandle> unclaimed) throws IOException {
        for (String name : unclaimed.keySet()) {
            if (!Family.isNativeName(name)) {
                throw new IOException(
                        "the database "
                                + db.directory()
                                + " holds a column family '"
                                + name
                                + "' that this store did not create");
            }
        }
    }

    NativeDatabase rocks() {
        return db;
    }

    TreeMap<String, Family> families() {
        return families;
    }

    long position() {
        return position;
    }

    /** Creates a family in RocksDB. It is not part of the store until the catalog names it. */
    Family newFamily(String name) throws IOException {
        if (spare.isEmpty()) {
            createSpareFamilies();
        }
        Spare next = spare.removeFirst();
        taken.add(next);
        return new Family(name, next.id(), next.handle());
    }

    private void createSpareFamilies() throws IOException {
        if (!logged) {
            db.requireSpaceForFamilies();
        }
        // Each call rewrites the options of all families, so create more at once as their number
        // grows.
        int count = 1 + families.size() / SPARE_PART;
        long id = nextId;
        // Advance first: after a failure the families may exist until the next start, so their ids
        // must not be reused.
        nextId += count;
        List<String> names = LongStream.range(id, nextId).mapToObj(Family::nativeName).toList();
        for (ColumnFamilyHandle handle : db.createFamilies(names)) {
            spare.add(new Spare(id++, handle));
        }
    }

    /** Returns the families that a failed write has taken to the spare ones. */
    void returnTakenFamilies() {
        spare.addAll(taken);
        taken.clear();
    }

    /** Writes atomically. The write is durable on return if this database keeps a log. */
    void write(PendingWrite change) throws IOException {
        if (logged) {
            db.writeDurably(change.batch());
            durablePosition = change.position();
        } else {
            db.writeUnlogged(change.batch());
        }
        taken.clear();
        families = change.families();
        position = change.position();
        change.dropped().forEach(family -> dropped.put(family, position));
        if (logged) {
            removeDropped();
        }
    }

    /**
     * Makes the writes up to a position durable. No column family may be created or dropped during
     * this; other writes may continue.
     */
    void flushThrough(long needed) throws IOException {
        if (durablePosition >= needed) {
            return;
        }
        long covered = position;
        db.flush(handles());
        flushed(covered);
    }

    /**
     * Starts a flush of all writes, without waiting for it. Nothing may be written during this
     * call.
     */
    void beginFlush() throws IOException {
        if (durablePosition < position) {
            db.beginFlush(handles());
        }
    }

    private List<ColumnFamilyHandle> handles() {
        List<ColumnFamilyHandle> all = new ArrayList<>();
        all.add(db.system());
        families.values().forEach(family -> all.add(family.handle()));
        return all;
    }

    /**
     * Records that the writes up to a position are durable. No column family may be dropped during
     * this call.
     */
    void flushed(long covered) {
        durablePosition = Math.max(durablePosition, covered);
        removeDropped();
    }

    /** Deletes families that are durably dropped and that no view reads. */
    private void removeDropped() {
        List<Family> unused =
                dropped.entrySet().stream()
                        .filter(
                                drop ->
                                        drop.getValue() <= durablePosition
                                                && !isViewed(drop.getKey()))
                        .map(Map.Entry::getKey)
                        .toList();
        unused.forEach(dropped::remove);
        try {
            db.dropFamilies(unused.stream().map(Family::handle).toList());
        } catch (IOException e) {
            LOG.warn(
                    "column families {} leave files behind until a restart",
                    unused.stream().map(Family::name).toList(),
                    e);
        }
    }

    private synchronized boolean isViewed(Family family) {
        return views.stream().anyMatch(view -> view.holds(family));
    }

    /**
     * Opens a view of the current state. If a write runs concurrently, the view may contain
     * operations above its position.
     *
     * @param shownPosition the position that the view reports: {@link #position}, or a higher one
     *     if the positions in between were skipped
     * @param abortable whether closing this database may interrupt a reader of the view, instead of
     *     waiting for it
     */
    synchronized PinnedView view(long shownPosition, boolean abortable) {
        PinnedView view =
                new PinnedView(
                        db,
                        shownPosition,
                        List.copyOf(families.values()),
                        abortable,
                        this::viewClosed);
        views.add(view);
        return view;
    }

    /** Opens an abortable {@link #view} that {@link #abortHeldViews} closes. */
    synchronized PinnedView hold(long shownPosition) {
        PinnedView view = view(shownPosition, true);
        held.add(view);
        return view;
    }

    /** Closes the views from {@link #hold}, after waiting for their readers. */
    void abortHeldViews() {
        List<PinnedView> open;
        synchronized (this) {
            open = List.copyOf(held);
        }
        open.forEach(PinnedView::abort);
    }

    private synchronized void viewClosed(PinnedView view) {
        views.remove(view);
        held.remove(view);
        if (retired && views.isEmpty()) {
            closeNow();
        }
    }

    /** Closes this database as soon as no view is open, and then runs {@code afterwards}. */
    synchronized void retire(Runnable afterwards) {
        retired = true;
        whenClosed = afterwards;
        if (views.isEmpty()) {
            closeNow();
        }
    }

    /**
     * Closes this database and its views, after waiting for their readers. Makes nothing durable.
     */
    void close() {
        List<PinnedView> open;
        synchronized (this) {
            open = List.copyOf(views);
        }
        open.forEach(PinnedView::abort);
        synchronized (this) {
            closeNow();
        }
    }

    private synchronized void closeNow() {
        if (!closed) {
            closed = true;
            db.close();
            whenClosed.run();
        }
    }
}
