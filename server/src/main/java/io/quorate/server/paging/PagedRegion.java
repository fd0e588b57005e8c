package io.quorate.server.paging;

import io.quorate.api.Bytes;
import io.quorate.kv.state.HeapRegion;
import io.quorate.kv.state.Region;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A region whose pages come from a {@link PagePool}. */
final class PagedRegion implements Region {
    private final PagePool pool;
    private final Consumer<PagedRegion> onReleased;
    private final AtomicInteger evicted = new AtomicInteger();
    private final List<Page> pages;

    PagedRegion(PagePool pool, int size, Consumer<PagedRegion> onReleased) {
        this.pool = pool;
        this.onReleased = onReleased;
        this.pages = Stream.generate(() -> new Page(evicted))
                .limit(size / Page.BYTES + 1L)
                .toList();
    }

    private HeapRegion contentsAt(int at) {
        Page page = pages.get(at / Page.BYTES);
        if (!page.isUsed) {
            page.isUsed = true;
        }
        HeapRegion contents = page.contents;
        return contents == null ? pool.load(page) : contents;
    }

    @Override
    public int getInt(int at) {
        return contentsAt(at).getInt(at % Page.BYTES);
    }

    @Override
    public long getLong(int at) {
        return contentsAt(at).getLong(at % Page.BYTES);
    }

    @Override
    public Bytes get(int at, int size) {
        if (size <= restOfPage(at)) {
            return size == 0 ? Bytes.EMPTY : contentsAt(at).get(at % Page.BYTES, size);
        }
        byte[] joined = new byte[size];
        for (int done = 0; done < size; done += restOfPage(at + done)) {
            get(at + done, Math.min(size - done, restOfPage(at + done))).copyTo(joined, done);
        }
        return Bytes.wrap(joined);
    }

    private static int restOfPage(int at) {
        return Page.BYTES - at % Page.BYTES;
    }

    @Override
    public void putInt(int at, int value) {
        write(at, contents -> contents.putInt(at % Page.BYTES, value));
    }

    @Override
    public void putLong(int at, long value) {
        write(at, contents -> contents.putLong(at % Page.BYTES, value));
    }

    @Override
    public void put(int at, Bytes bytes) {
        for (int done = 0; done < bytes.size(); done += restOfPage(at + done)) {
            int to = at + done;
            Bytes part = bytes.slice(done, Math.min(bytes.size(), done + restOfPage(to)));
            write(to, contents -> contents.put(to % Page.BYTES, part));
        }
    }

    private void write(int at, Consumer<HeapRegion> change) {
        Page page = pages.get(at / Page.BYTES);
        while (true) {
            HeapRegion contents = contentsAt(at);
            synchronized (page) {
                if (contents.equals(page.contents)) {
                    change.accept(contents);
                    page.isSaved = false;
                    return;
                }
            }
        }
    }

    @Override
    public boolean isResident() {
        return evicted.get() == 0;
    }

    @Override
    public void release() {
        pages.forEach(pool::detach);
        onReleased.accept(this);
    }

    /** Frees the pages. Later reads may fail. */
    void discard() {
        pages.forEach(pool::remove);
    }
}
