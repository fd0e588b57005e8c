package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvView;
import io.quorate.kv.state.HistoryRecord.WrittenKey;
import java.util.ArrayDeque;
import java.util.List;

/**
 * The writes above the oldest readable version. They decide about conflicts, and show which old
 * values can be deleted when their versions are no longer readable.
 *
 * <p>Invariant: it depends on the applied commands alone, and can be rebuilt from the store.
 */
final class VersionHistory {

    private final KeptWindow window;
    private final HistoryWriter writer;
    private final ConflictIndex conflicts = new ConflictIndex();

    /** Records above {@link #oldest}, in order. */
    private final HistoryQueue kept = new HistoryQueue();

    /**
     * Versions of records at or below {@link #oldest}, in order. Their records are in the store.
     */
    private final ArrayDeque<Long> expired = new ArrayDeque<>();

    private long keptWeight;
    private long oldest;

    VersionHistory(KeptWindow window, HistoryWriter writer) {
        this.writer = writer;
        this.window = window;
    }

    /** The oldest version that may be read. */
    long oldest() {
        return oldest;
    }

    long keptWeight() {
        return keptWeight;
    }

    int size() {
        return kept.size() + expired.size();
    }

    /** The number of unreadable versions that are still stored. */
    int outdated() {
        return expired.size();
    }

    ConflictIndex conflicts() {
        return conflicts;
    }

    /** Starts again with the history of a store. */
    void load(KvView view) {
        kept.clear();
        expired.clear();
        conflicts.clear();
        keptWeight = 0;
        oldest = StateRecords.meta(view).oldest();
        writer.load(view, this::load);
    }

    private void load(HistoryRecord record, long version) {
        if (version > oldest) {
            keep(version, record, record.encode());
        } else {
            expired.add(version);
        }
    }

    private void keep(long version, HistoryRecord record, Bytes encoded) {
        for (WrittenKey written : record.keys()) {
            conflicts.add(written.columnFamily(), written.key(), version);
        }
        for (KeyRange range : record.ranges()) {
            conflicts.add(range, version);
        }
        kept.add(version, encoded);
        keptWeight += record.weight();
    }

    /** Adds the writes of the newest version, with images as in a {@link HistoryPack.Version}. */
    void add(long version, HistoryRecord record, List<Bytes> images, Changes changes) {
        Bytes encoded = record.encode();
        writer.add(new HistoryPack.Version(version, encoded, images), record, changes);
        keep(version, record, encoded);
    }

    /** Moves the window up to {@code version}, and deletes some of the records below it. */
    void advance(long version, Changes changes) {
        int collected = 0;
        while (collected < VersionedStore.DELETED_PER_COMMAND && !expired.isEmpty()) {
            writer.delete(expired.removeFirst(), null, changes);
            collected++;
        }
        oldest = Math.max(oldest, version - window.versionsMax());
        while (kept.size() > 0
                && (kept.firstVersion() <= oldest || keptWeight > window.bytesMax())) {
            long first = kept.firstVersion();
            HistoryRecord record = kept.removeFirst();
            expire(first, record);
            if (collected < VersionedStore.DELETED_PER_COMMAND) {
                writer.delete(first, record, changes);
                collected++;
            } else {
                expired.add(first);
            }
        }
    }

    private void expire(long version, HistoryRecord record) {
        keptWeight -= record.weight();
        oldest = Math.max(oldest, version);
        for (WrittenKey written : record.keys()) {
            conflicts.forget(written.columnFamily(), written.key(), version);
        }
        for (KeyRange range : record.ranges()) {
            conflicts.forget(range, oldest);
        }
    }

    /** Ends a batch of commands, at the group's time. */
    void finish(long nowMillis, boolean hasPrograms, Changes changes) {
        writer.finish(new Meta(oldest, nowMillis, hasPrograms), changes);
    }
}
