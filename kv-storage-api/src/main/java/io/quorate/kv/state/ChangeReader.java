package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvChange;
import io.quorate.kv.KvException;
import io.quorate.kv.KvView;
import io.quorate.kv.state.HistoryRecord.WrittenKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the changes of one version after the other, as far back as the history is kept. */
final class ChangeReader {

    private static final int CHANGES_MAX = 1_000;
    private static final int CHANGED_BYTES_MAX = 64 << 10;
    private static final int RECORDS_MAX = 2_000;

    private final KvView view;
    private final HistoryIndex index;
    private final ChangeQuery query;
    private final List<KvChange> changes = new ArrayList<>();
    private long bytes;
    private int records;

    ChangeReader(KvView view, HistoryIndex index, ChangeQuery query) {
        this.view = view;
        this.index = index;
        this.query = query;
    }

    /**
     * The changes that fit into a page; those of one version stay together.
     *
     * @throws KvException if the state before the first version is not kept, or the column family
     *     did not exist then
     */
    ChangePage read() {
        long before = query.fromVersion() - 1;
        if (before > view.position()) {
            return new ChangePage(List.of(), before);
        }
        PastReader reader = new PastReader(view, index, query.columnFamily(), before);
        if (!StateRecords.exist(view)) {
            return new ChangePage(List.of(), view.position());
        }
        HistoryCursor history = new HistoryCursor(view, before);
        long through = before;
        while (history.next()) {
            if (isFull()) {
                return new ChangePage(changes, through);
            }
            through = history.version();
            add(through, history.record(), reader);
        }
        return new ChangePage(changes, Math.max(through, view.position()));
    }

    private boolean isFull() {
        return changes.size() >= CHANGES_MAX
                || bytes >= CHANGED_BYTES_MAX
                || records >= RECORDS_MAX;
    }

    private void add(long version, HistoryRecord record, PastReader reader) {
        records++;
        for (WrittenKey written : record.keys()) {
            boolean asked =
                    written.columnFamily().equals(query.columnFamily())
                            && written.key().startsWith(query.prefix());
            if (asked) {
                Optional<Bytes> value = reader.get(written.key(), version);
                changes.add(new KvChange(version, written.key(), value));
                bytes += written.key().size() + value.map(Bytes::size).orElse(0);
            }
        }
    }
}
