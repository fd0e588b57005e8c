package io.quorate.server.status;

import io.quorate.api.Bytes;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvException;
import io.quorate.kv.KvStore;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.migration.UnfinishedCopy;
import io.quorate.kv.protocol.SharedTask;
import io.quorate.kv.state.VersionedStore;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.Readers;
import io.quorate.server.thread.Scheduler;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Reports each {@link UnfinishedCopy}. A status must not wait for the store, so the records are
 * read shortly after each change of one.
 */
public final class UnfinishedCopies implements NodeService, StatusPart {
    private static final long DELAY_MILLIS = 200;
    private static final int REPORTED_MAX = 16;
    private static final int DESCRIPTION_BYTES_MAX = 300;
    private static final Bytes PREFIX = Bytes.utf8(UnfinishedCopy.KEY_PREFIX);
    private static final RangeQuery RECORDS =
            new RangeQuery(
                    KvStore.DEFAULT_COLUMN_FAMILY,
                    PREFIX,
                    RangeQuery.afterPrefix(PREFIX),
                    REPORTED_MAX,
                    false,
                    false);

    private final VersionedStore store;

    private final Executor readers;
    private final SharedTask reading;
    private volatile List<UnfinishedCopy> copies = List.of();

    /** The version up to which {@link #copies} are current; -1 before the first read. */
    private long readVersion = -1;

    public UnfinishedCopies(VersionedStore store, Scheduler scheduler, Readers readers) {
        this.store = store;
        this.reading =
                new SharedTask(task -> scheduler.after(DELAY_MILLIS, task), this::startReading);
        this.readers = readers.forQueries();
    }

    @Override
    public void start() {
        store.addListener(reading::request);
        reading.request();
    }

    private void startReading() {
        try {
            readers.execute(this::read);
        } catch (RejectedExecutionException busy) {
            reading.request();
        }
    }

    private synchronized void read() {
        try {
            long version = store.version();
            if (readVersion < 0 || version < readVersion || mayHaveChangedBy(version)) {
                copies =
                        store.range(RECORDS).entries().stream()
                                .map(UnfinishedCopies::decode)
                                .toList();
            }
            readVersion = version;
        } catch (RuntimeException unreadable) {
            // Other parts of the status report a store that is being restored, or has failed.
        }
    }

    /** Much cheaper than the range, for which the store would sort all keys of recent writes. */
    private boolean mayHaveChangedBy(long version) {
        try {
            for (long seen = readVersion; seen < version; ) {
                ChangePage page =
                        store.changes(new ChangeQuery(RECORDS.columnFamily(), PREFIX, seen + 1));
                if (!page.changes().isEmpty() || page.throughVersion() <= seen) {
                    return true;
                }
                seen = page.throughVersion();
            }
            return false;
        } catch (KvException tooOld) {
            return true;
        }
    }

    private static UnfinishedCopy decode(KvEntry record) {
        Bytes text = record.value();
        return UnfinishedCopy.of(
                record.key().toUtf8().substring(PREFIX.size()),
                text.slice(0, Math.min(text.size(), DESCRIPTION_BYTES_MAX))
                        .toUtf8()
                        .replaceAll("\\p{Cntrl}", " "));
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        for (UnfinishedCopy copy : copies) {
            StatusPart.concern(
                    status,
                    ConcernKind.MIGRATION,
                    copy.description() + " has not finished, so keys may be missing",
                    "wait for 'quorate migrate'; if it has ended, repeat it with --replace, or delete the record of the copy if you want it no longer",
                    "quorate kv delete " + copy.key());
        }
    }
}
