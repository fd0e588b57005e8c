/**
 * Keeps the histories of all further namespaces of a node within one share of its heap.
 *
 * <p>Begin at {@link PagePool}, which moves each {@code Page} that has no room into the {@code PageFile}. A replica's
 * {@link PagedMemory} creates its {@code PagedRegion}s.
 */
@NullMarked
package io.quorate.server.paging;

import org.jspecify.annotations.NullMarked;
