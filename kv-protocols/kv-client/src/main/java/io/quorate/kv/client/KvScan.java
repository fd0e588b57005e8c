package io.quorate.kv.client;

import io.quorate.api.ReadMode;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.v1.RangeRequest;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * Reads a range of any length page by page, at one version. If a node fails, or is silent for half the client's timeout
 * (at least 1 s and at most 10 s), the scan resumes at another node, at the same key and version: no entry is lost or
 * repeated. It fails only on a permanent error, or if no node delivers the next page within the client's timeout and
 * {@link RetryPolicy}. The time that the user spends on a page does not count.
 *
 * <p>It buffers only a few pages of at most a few MiB each, and requests more only as pages are consumed.
 *
 * <p>For example, the names of all users, one by one:
 *
 * <pre>{@code
 * RangeQuery all = RangeQuery.prefix("default", Bytes.utf8("user-"), Integer.MAX_VALUE);
 * try (KvScan scan = client.scan(all, ReadMode.LINEARIZABLE)) {
 *     for (KvEntry entry : scan) {
 *         users.add(entry.key().toUtf8());
 *     }
 * }
 * }</pre>
 *
 * <p>Page by page, without blocking:
 *
 * <pre>{@code
 * return scan.next()
 *         .thenCompose(part -> part.isEmpty()
 *                 ? CompletableFuture.completedFuture(0)
 *                 : count(scan).thenApply(rest -> part.size() + rest));
 * }</pre>
 *
 * <p>Use either {@link #next}, from one caller at a time, or the blocking iterator, once. Any thread may call
 * {@link #close}.
 */
public final class KvScan implements Iterable<KvEntry>, AutoCloseable {

    private final ScanPages pages;
    private boolean iterated;

    KvScan(Calls calls, RangeRequest request, ReadMode mode) {
        this(calls, request, mode, ScanPages.silenceTimeoutNanos(calls.timeoutNanos()));
    }

    /** @param silenceTimeoutNanos how long a node may be silent before the scan moves to another */
    KvScan(Calls calls, RangeRequest request, ReadMode mode, long silenceTimeoutNanos) {
        this.pages = new ScanPages(calls, request, mode, silenceTimeoutNanos);
    }

    /**
     * The next page of entries; an empty list after the last page. The future may fail with a
     * {@link KvClientException}. {@link KvClientException#isConflict} is true if the version is no longer retained; if
     * no node delivered entries in time, the code is that of the last refusal, or of the silence if no node refused.
     * Later calls then fail in the same way.
     *
     * @throws IllegalStateException if the previous call has not completed
     */
    public CompletableFuture<List<KvEntry>> next() {
        return pages.next();
    }

    /** The version at which all entries are read; may be empty until the first page has arrived. */
    public OptionalLong version() {
        return pages.version();
    }

    /** Whether the range has more entries than the limit allowed. Valid after the last page. */
    public boolean hasMore() {
        return pages.hasMore();
    }

    /**
     * Iterates over all entries. The iterator blocks, and throws the failures of {@link #next}.
     *
     * @throws IllegalStateException if it was called before
     */
    @Override
    public Iterator<KvEntry> iterator() {
        synchronized (this) {
            if (iterated) {
                throw new IllegalStateException("a scan has one iterator only");
            }
            iterated = true;
        }
        return new Entries(pages);
    }

    /** Cancels the scan, and fails a pending {@link #next}. */
    @Override
    public void close() {
        pages.end(new KvClientException(KvErrorCode.CLOSED, "the scan is closed"));
    }

    /** Iterates over the entries, and blocks for each new page. */
    private static final class Entries implements Iterator<KvEntry> {
        private final ScanPages pages;
        private Iterator<KvEntry> page = List.<KvEntry>of().iterator();
        private boolean over;

        Entries(ScanPages pages) {
            this.pages = pages;
        }

        @Override
        public boolean hasNext() {
            while (!over && !page.hasNext()) {
                List<KvEntry> entries = KvNow.of(pages.next());
                over = entries.isEmpty();
                page = entries.iterator();
            }
            return !over;
        }

        @Override
        public KvEntry next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            return page.next();
        }
    }
}
