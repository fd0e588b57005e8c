package io.quorate.kv;

import java.util.function.Function;

/**
 * A point-in-time view of a store, which does not change while operations are applied. It becomes invalid when the
 * store is closed or restored from a snapshot. Any thread may use it.
 */
public interface HeldState extends AutoCloseable {

    /**
     * Runs a query.
     *
     * @throws java.io.UncheckedIOException if the view is closed or invalid, or cannot be read
     */
    <T> T read(Function<KvView, T> query);

    /** Releases the view, after waiting for a running query. Does nothing the second time. */
    @Override
    void close();
}
