package io.quorate.server.paging;

import io.quorate.kv.state.Region;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The regions of one replica's history, which it frees when the replica closes. Thread-safe. */
public final class PagedMemory implements AutoCloseable {
    private final PagePool pool;
    private final Set<PagedRegion> regions = ConcurrentHashMap.newKeySet();

    public PagedMemory(PagePool pool) {
        this.pool = pool;
    }

    public Region allocate(int size) {
        PagedRegion region = new PagedRegion(pool, size, regions::remove);
        regions.add(region);
        return region;
    }

    @Override
    public void close() {
        regions.forEach(PagedRegion::discard);
        regions.clear();
    }
}
