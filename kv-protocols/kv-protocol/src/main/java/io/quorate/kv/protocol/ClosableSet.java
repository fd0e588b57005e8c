package io.quorate.kv.protocol;

import java.util.Collections;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The calls, streams or connections that a server must end when it closes. Thread-safe. Internal.
 *
 * <p>Invariant: an item that {@link #add} has accepted is among those that {@link #close} returns, unless it was
 * removed. An item that is refused during a close may be among them too, so ending it twice must do no harm.
 *
 * @hidden
 */
public final class ClosableSet<T> {

    private final Set<T> items = ConcurrentHashMap.newKeySet();
    private final Set<T> view = Collections.unmodifiableSet(items);
    private volatile boolean closed;

    /** Creates an open, empty set. */
    public ClosableSet() {}

    /** Adds an item; returns false if the set is closed, and the caller must end the item. */
    public boolean add(T item) {
        items.add(item);
        if (closed) {
            items.remove(item);
            return false;
        }
        return true;
    }

    public void remove(T item) {
        items.remove(item);
    }

    /** A view of the items, which may be iterated while they change. */
    public Set<T> items() {
        return view;
    }

    /** Refuses further items, and returns the {@link #items}. */
    public Set<T> close() {
        closed = true;
        return view;
    }

    public boolean isClosed() {
        return closed;
    }
}
