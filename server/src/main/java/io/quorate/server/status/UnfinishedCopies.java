package io.quorate.server.status;

import io.quorate.api.Bytes;
import io.quorate.kv.KvEntry;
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
 * Reports each {@link UnfinishedCopy}. A status must not wait for the store, so the records are read shortly after each
 * change of one.
 */
public final class UnfinishedCopies implements NodeService, StatusPart {
    private static final long DELAY_MILLIS = 200;
    private static final int REPORTED_MAX = 16;
    private static final int DESCRIPTION_BYTES_MAX = 300;
    private static final Bytes PREFIX = Bytes.utf8(UnfinishedCopy.KEY_PREFIX);
    private static final RangeQuery RECORDS = new RangeQuery(
            KvStore.DEFAULT_COLUMN_FAMILY, PREFIX, RangeQuery.afterPrefix(PREFIX), REPORTED_MAX, false, false);

    private final VersionedStore store;

    private final Executor readers;
    private final SharedTask reading;
    private volatile List<UnfinishedCopy> copies = List.of();

    /** Whether the last read has failed. Then each status starts another. */
    private volatile boolean hasFailed;

    public UnfinishedCopies(VersionedStore store, Scheduler scheduler, Readers readers) {
        this.store = store;
        this.reading = new SharedTask(task -> scheduler.after(DELAY_MILLIS, task), this::startReading);
        this.readers = readers.forQueries();
    }

    @Override
    public void start() {
        store.addListener(RECORDS.columnFamily(), PREFIX, reading::request);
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
            copies = store.range(RECORDS).entries().stream()
                    .map(UnfinishedCopies::decode)
                    .toList();
            hasFailed = false;
        } catch (RuntimeException unreadable) {
            // Other parts of the status report a store that is being restored, or has failed.
            hasFailed = true;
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
        if (hasFailed) {
            reading.request();
        }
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
