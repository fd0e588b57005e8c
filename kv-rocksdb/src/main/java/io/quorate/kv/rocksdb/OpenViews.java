package io.quorate.kv.rocksdb;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The open views of a database, and the moment at which that database is freed. Thread-safe.
 *
 * <p>Invariant: the database is freed once, and only when no view is open. A view calls {@link #remove} under its own
 * lock, so no view is aborted under the lock of this object.
 *
 * @param <V> a view
 */
final class OpenViews<V> {

    private final Consumer<V> abort;
    private final Runnable free;

    /** Each view, and whether {@link #abortHeld} closes it. */
    private final Map<V, Boolean> views = new LinkedHashMap<>();

    private boolean retired;
    private boolean freed;
    private Runnable whenFreed = () -> {};

    /**
     * @param abort closes a view, after waiting for its reader
     * @param free closes the database
     */
    OpenViews(Consumer<V> abort, Runnable free) {
        this.abort = abort;
        this.free = free;
    }

    /** Opens a view, as one step for {@link #anyMatch}. The caller excludes {@link #retire} and {@link #close}. */
    synchronized V open(Supplier<V> opener, boolean isHeld) {
        V view = opener.get();
        views.put(view, isHeld);
        return view;
    }

    /** Called by a view as it closes. */
    synchronized void remove(V view) {
        views.remove(view);
        freeIfUnused();
    }

    synchronized boolean anyMatch(Predicate<V> condition) {
        return views.keySet().stream().anyMatch(condition);
    }

    /** Closes the views that were opened as held, after waiting for their readers. */
    void abortHeld() {
        list(true).forEach(abort);
    }

    private synchronized List<V> list(boolean onlyHeld) {
        List<V> listed = new ArrayList<>();
        views.forEach((view, isHeld) -> {
            if (isHeld || !onlyHeld) {
                listed.add(view);
            }
        });
        return listed;
    }

    /** Frees the database as soon as no view is open, and then runs {@code afterwards}. */
    synchronized void retire(Runnable afterwards) {
        retired = true;
        whenFreed = afterwards;
        freeIfUnused();
    }

    /** Closes all views, after waiting for their readers, and frees the database. */
    void close() {
        list(false).forEach(abort);
        freeOnce();
    }

    private void freeIfUnused() {
        if (retired && views.isEmpty()) {
            freeOnce();
        }
    }

    private synchronized void freeOnce() {
        if (!freed) {
            freed = true;
            free.run();
            whenFreed.run();
        }
    }
}
