package io.quorate.testkit.search;

import io.quorate.api.Provider;

/**
 * An engine whose states {@code quorate sim --exhaustive} can explore exhaustively. Found by
 * {@link java.util.ServiceLoader}. Its name is that of the engine.
 */
public interface SearchedEngine extends Provider {

    /** The default bounds, within which one processor completes the search in less than a minute. */
    SearchBounds bounds();

    SearchedProtocol<?, ?> protocol();
}
