package io.quorate.server.paging;

import io.quorate.api.ConsensusError;
import io.quorate.kv.state.HeapRegion;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.ProcessLimits;
import io.quorate.server.lifecycle.Replicated;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The pages in the heap. A thread that brings one in evicts another, by the clock algorithm. If the file takes no more,
 * the pool exceeds its limit, since a history must lose nothing. Thread-safe; its monitor is taken before that of a
 * page.
 */
@Singleton
@Replicated
public final class PagePool {

    /** The pages may take the heap divided by this number. */
    private static final int HEAP_DIVISOR = 8;

    /**
     * The pool is above its limit.
     *
     * @param bytes the heap that it takes
     * @param why the failure of its file
     */
    public record Overflow(long bytes, String why) {}

    private final long pagesMax;
    private final PageFile file;

    /** The next to be looked at comes first. */
    private final Set<Page> resident = new LinkedHashSet<>();

    private volatile Optional<Overflow> overflow = Optional.empty();

    @Inject
    PagePool(NodeConfig config) {
        this(
                config.dataDirectory().resolve("histories.tmp"),
                ProcessLimits.current().heapBytes() / HEAP_DIVISOR);
    }

    public PagePool(Path file, long bytesMax) {
        this.file = new PageFile(file);
        this.pagesMax = Math.max(1, bytesMax / Page.BYTES);
    }

    /** Never blocks. */
    public Optional<Overflow> overflow() {
        return overflow;
    }

    synchronized long residentBytes() {
        return (long) resident.size() * Page.BYTES;
    }

    /** Brings a page into the heap. */
    synchronized HeapRegion load(Page page) {
        HeapRegion contents = page.contents;
        if (contents == null) {
            if (page.isRemoved) {
                throw new ConsensusError.Closed().asException();
            }
            shrinkTo(pagesMax - 1);
            contents = read(page);
            resident.add(page);
        }
        return contents;
    }

    private HeapRegion read(Page page) {
        HeapRegion contents = new HeapRegion(Page.BYTES);
        if (page.slot != Page.NO_SLOT) {
            contents.put(0, file.read(page));
            page.evicted.decrementAndGet();
        }
        page.contents = contents;
        return contents;
    }

    private void shrinkTo(long pages) {
        try {
            for (int chances = resident.size(); resident.size() > pages; chances--) {
                Page next = resident.iterator().next();
                resident.remove(next);
                resident.add(next);
                if (next.isUsed && chances > 0) {
                    next.isUsed = false;
                } else {
                    evict(next);
                }
            }
            overflow = Optional.empty();
        } catch (IOException e) {
            overflow = Optional.of(new Overflow(residentBytes(), String.valueOf(e.getMessage())));
        }
    }

    private void evict(Page page) throws IOException {
        synchronized (page) {
            if (!page.isSaved) {
                file.write(page, Objects.requireNonNull(page.contents).get(0, Page.BYTES));
                page.isSaved = true;
            }
            page.evicted.incrementAndGet();
            page.contents = null;
        }
        resident.remove(page);
    }

    /** As {@link #remove}, but what was written stays readable. */
    synchronized void detach(Page page) {
        if (page.contents == null && page.slot != Page.NO_SLOT) {
            read(page);
        }
        remove(page);
    }

    synchronized void remove(Page page) {
        page.isRemoved = true;
        resident.remove(page);
        file.remove(page);
        if (resident.size() <= pagesMax) {
            overflow = Optional.empty();
        }
    }
}
