package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A write-back cache of the pages of all trees, for one program call. The commands of a batch share the reads and
 * writes of the upper pages.
 *
 * <p>Invariant: a cached page is up to date, and so is a stored page with its {@link Corrections}. A dirty page has
 * none.
 */
final class PageCache {

    /** The approximate heap size of a cached page, excluding its cells. */
    private static final int OVERHEAD_BYTES = 256;

    private record Address(long tree, long number) {}

    private final PageStore store;
    private final Budget budget;
    private final long bytesMax;
    private final boolean defersCounts;
    private Map<Address, Page> pages = new HashMap<>();

    /** The changed pages, in the order of their first change. */
    private Map<Address, Page> dirty = new LinkedHashMap<>();

    private long bytes;

    /** @param defersCounts whether the program has {@link Fix#DEFERRED_COUNTS} */
    PageCache(PageStore store, Budget budget, boolean defersCounts) {
        this.defersCounts = defersCounts;
        this.store = store;
        this.budget = budget;
        this.bytesMax = budget.limits().pageBytesMax();
    }

    Budget budget() {
        return budget;
    }

    long newTreeId() {
        return store.newId();
    }

    Page get(long tree, long number, Bytes corrections) {
        Address address = new Address(tree, number);
        Page page = pages.get(address);
        if (page == null) {
            page = Page.decode(store.get(tree, number));
            Corrections.apply(corrections, page);
            if (bytes < bytesMax) {
                add(address, page);
            }
        }
        return page;
    }

    private void add(Address address, Page page) {
        if (pages.put(address, page) == null) {
            bytes += OVERHEAD_BYTES + (long) page.bytes();
        }
    }

    /**
     * Records that a page is new or has changed. The budget is charged for writing the page only when it becomes dirty.
     */
    void changed(long tree, long number, Page page) {
        Address address = new Address(tree, number);
        if (dirty.put(address, page) == null) {
            add(address, page);
            budget.changed(page.bytes());
        }
    }

    /** Whether a changed count of this page may go into its {@link Corrections}. */
    boolean mayDeferCounts(long tree, long number) {
        return defersCounts && !dirty.containsKey(new Address(tree, number));
    }

    void delete(long tree, long number) {
        Address address = new Address(tree, number);
        pages.remove(address);
        dirty.remove(address);
        store.delete(tree, number);
    }

    /**
     * Called after each change of a tree, with the number of bytes added. Writes back and empties the cache if it is
     * full.
     */
    void endChange(long addedBytes) {
        bytes += addedBytes;
        if (bytes >= bytesMax) {
            writeBack();
            pages = new HashMap<>();
            bytes = 0;
        }
    }

    void writeBack() {
        dirty.forEach((address, page) -> store.put(address.tree(), address.number(), page.encode()));
        dirty = new LinkedHashMap<>();
    }
}
