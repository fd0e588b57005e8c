package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;

/**
 * The history above the oldest readable version, as the applying thread sees it. It advances the window, and answers
 * conflict checks.
 *
 * <p>The weight of a write is the number of bytes that it counts towards {@link KeptWindow#bytesMax}. Before the
 * {@link #upgrade}, that is the size of the replaced value, which the write has to read. Afterwards a put counts the
 * size of its new value, so a store that {@link KvStore#defersWrites defers writes} needs no read.
 *
 * <p>Invariant: weights and conflicts depend on the applied commands alone, and can be rebuilt from the store.
 */
final class VersionHistory {

    private final KeptWindow bounds;
    private final Families families;
    private final HistoryWriter writer;
    private final boolean mayDefer;
    private final IntFunction<Region> memory;
    private final WrittenRanges ranges = new WrittenRanges();
    private final List<WatchedPrefix> watched = new CopyOnWriteArrayList<>();

    /** Versions at or below {@link #oldest} whose history is still stored, in order. */
    private final ArrayDeque<Long> expired = new ArrayDeque<>();

    private KeptVersions kept = new KeptVersions();
    private volatile Window window = Window.EMPTY;
    private volatile Numbering numbering = Numbering.NEVER_RESTORED;
    private long oldest;
    private boolean upgraded;

    /** The value of {@link #oldest} when the last batch ended. */
    private long oldestStored;

    VersionHistory(KeptWindow bounds, Families families, KvStore store, IntFunction<Region> memory) {
        this.memory = memory;
        this.bounds = bounds;
        this.families = families;
        this.writer = new HistoryWriter(store.packsHistory());
        this.mayDefer = store.packsHistory() && store.defersWrites();
    }

    /** The in-memory index of recent writes. Any thread may call this. */
    Window window() {
        return window;
    }

    /** Any thread may call this. It may be ahead of the store, as the window may. */
    Numbering numbering() {
        return numbering;
    }

    /** Tells it of each later version. Any thread may call this. */
    void watch(WatchedPrefix prefix) {
        watched.add(prefix);
    }

    /** The oldest version that may be read. */
    long oldest() {
        return oldest;
    }

    HistoryExtent extent(long newest) {
        long first = kept.size() == 0 ? 0 : kept.first();
        return new HistoryExtent(
                kept.size(), kept.weight(), first, newest, Math.max(1, bounds.versionsMax() - (newest - first)));
    }

    long keptWeight() {
        return kept.weight();
    }

    int size() {
        return kept.size() + expired.size();
    }

    /** The number of versions that are too old to be read, but are still stored. */
    int outdated() {
        return expired.size();
    }

    /** The number of written keys and ranges that are kept for conflict checks. */
    int writes() {
        int count = ranges.size();
        for (WindowSegment segment : window.segmentsAbove(oldest)) {
            count += segment.size() - segment.firstAbove(oldest);
        }
        return count;
    }

    boolean isUpgraded() {
        return upgraded;
    }

    /** Whether writes are deferred: new values go to the history first, and to their column families later. */
    boolean defersWrites() {
        return upgraded && mayDefer;
    }

    /** Replaces the in-memory history by that of a stored state. */
    void load(KvView view) {
        PackedMeta meta = StateRecords.packedMeta(view);
        oldest = meta.common().oldest();
        oldestStored = oldest;
        upgraded = meta.common().isUpgraded();
        numbering = meta.common().numbering();
        long newest = numbering.versionAt(view.position());
        StateInvariant.check(
                oldest <= newest, "the oldest readable version %d is above the stored position %d", oldest, newest);
        StateInvariant.check(
                !meta.hasDeferred() || defersWrites(),
                "the state has deferred writes since version %d, but its store does not defer writes",
                meta.firstDeferred());
        StateInvariant.check(
                meta.deletedThrough() <= oldest,
                "the stored history begins above version %d, but version %d is readable",
                meta.deletedThrough(),
                oldest);
        StateInvariant.check(
                meta.firstDeferred() <= meta.newestPacked(),
                "writes are deferred since version %d, but the packs end at version %d",
                meta.firstDeferred(),
                meta.newestPacked());
        kept = new KeptVersions();
        expired.clear();
        ranges.clear();
        writer.reset(meta);
        watched.forEach(WatchedPrefix::onStateReplaced);
        replace(StateRecords.exist(view) ? loadVersions(view, meta) : Window.above(oldest, memory));
    }

    private void replace(Window next) {
        Window before = window;
        if (next != before) {
            window = next;
            before.releaseFor(next);
        }
    }

    /** Decodes each stored version once, and returns the window of the readable ones. */
    private Window loadVersions(KvView view, PackedMeta meta) {
        Window loaded = Window.above(oldest, memory);
        HistoryCursor stored = new HistoryCursor(view, meta.deletedThrough());
        while (stored.next()) {
            long version = stored.version();
            StateInvariant.check(
                    version <= numbering.versionAt(view.position()),
                    "the store has the history of version %d, but is at position %d",
                    version,
                    view.position());
            VersionRecord record = stored.record();
            writer.load(stored, record);
            if (version > oldest) {
                keep(version, record);
                loaded = loaded.add(version, record, stored.kind(meta), stored.images());
            } else {
                expired.add(version);
            }
        }
        return loaded;
    }

    private void keep(long version, VersionRecord record) {
        for (KeyRange range : record.ranges()) {
            ranges.add(range, version);
        }
        kept.add(version, record.weight());
    }

    /**
     * Adds the writes of the newest version.
     *
     * @param images the old or new value of each written key, as described at {@link HistoryPack.Version}
     */
    void add(long version, VersionRecord record, List<Bytes> images, Changes changes) {
        StateInvariant.check(
                version > oldest, "version %d is added, but only those above %d are kept", version, oldest);
        Write.Kind kind = writer.add(version, record, images, defersWrites(), changes);
        Window longer = window.add(version, record, kind, images);
        if (longer != window) {
            window = longer;
        }
        keep(version, record);
        for (WatchedPrefix prefix : watched) {
            prefix.onVersion(record);
        }
    }

    /** The newest version that wrote into a range. The result is only exact if it is above {@code readVersion}. */
    long newestIn(KeyRange range, long readVersion) {
        StateInvariant.check(
                readVersion >= oldest,
                "conflicts since version %d are checked, but the history begins above %d",
                readVersion,
                oldest);
        if (range.isEmpty()) {
            return 0;
        }
        long incarnation = families.incarnation(range.columnFamily());
        long newest = ranges.newestIn(range);
        if (range.end().equals(Optional.of(KeyRange.after(range.begin())))) {
            return Math.max(newest, newestOf(incarnation, range.begin()));
        }
        WindowKeys keys = window.keys(readVersion, incarnation, range, false);
        for (Bytes key = keys.next(); key != null; key = keys.next()) {
            newest = Math.max(newest, newestOf(incarnation, key));
        }
        return newest;
    }

    private long newestOf(long incarnation, Bytes key) {
        Write write = window.newest(incarnation, key);
        return write == null ? 0 : write.version();
    }

    /** Resumes a suspended state, which has no history. No earlier version can be read afterwards. */
    void resume(Numbering resumed) {
        StateInvariant.check(size() == 0, "a suspended state has %d versions in its history", size());
        numbering = resumed;
        oldest = resumed.restoredVersion() - 1;
    }

    /**
     * Advances the oldest readable version for the command at {@code version}, and deletes history that is too old to
     * be read.
     */
    void advance(long version, Changes changes) {
        StateInvariant.check(
                version > oldest, "version %d is applied, but the oldest readable one is %d", version, oldest);
        long weight = kept.weight();
        oldest = Math.max(oldest, version - bounds.versionsMax());
        while (kept.size() > 0 && (kept.first() <= oldest || kept.weight() > bounds.bytesMax())) {
            long first = kept.removeFirst();
            oldest = Math.max(oldest, first);
            expired.add(first);
        }
        ranges.forgetThrough(oldest);
        if (defersWrites()) {
            changes.reserve(weight - kept.weight());
        }
        // Once upgrade() has been applied, delete all expired history at once. A deferred write
        // does not store its old value, which is derived from the column family. When the write
        // expires, it overwrites the value there, so its history can no longer be reconstructed.
        deleteExpired(upgraded ? Integer.MAX_VALUE : VersionedStore.DELETED_PER_COMMAND, changes);
    }

    private void deleteExpired(int most, Changes changes) {
        for (int i = 0; i < most && !expired.isEmpty(); i++) {
            writer.delete(expired.removeFirst(), changes);
        }
    }

    /**
     * Applies the {@link VersionedStore#UPGRADE}: from then on, a put counts the size of its new value towards the
     * history's size limit, instead of the size of the replaced value. Does nothing the second time.
     */
    void upgrade(Changes changes) {
        if (!upgraded) {
            upgraded = true;
            deleteExpired(Integer.MAX_VALUE, changes);
            deleteImages(incarnation -> families.name(incarnation) == null, changes);
        }
    }

    /**
     * Deletes the old values that the history keeps for a dropped column family, if {@link #upgrade} has been applied.
     * A store that defers writes derives old values from the column family itself, and so loses them when it is
     * dropped. Other stores must delete them, so that all stores have the same contents. Old values in a
     * {@link HistoryPack} stay stored, but {@link UnpackedContents} omits them.
     */
    void familyDropped(long incarnation, Changes changes) {
        if (upgraded) {
            deleteImages(other -> other == incarnation, changes);
        }
    }

    private void deleteImages(LongPredicate incarnations, Changes changes) {
        window.forEachAbove(oldest, write -> {
            if (write.kind() == Write.Kind.UNPACKED && incarnations.test(write.incarnation())) {
                changes.delete(Layout.before(write.incarnation(), write.key(), write.version()));
            }
            return true;
        });
    }

    /**
     * Ends a batch of commands: stores the metadata, and writes the deferred writes that have left the history to their
     * column families.
     */
    void finish(long nowMillis, boolean hasPrograms, Changes changes) {
        StateInvariant.check(
                !upgraded || expired.isEmpty(), "an upgraded state still stores %d expired versions", expired.size());
        if (defersWrites()) {
            window.forEachAbove(oldestStored, write -> storeIfExpired(write, changes));
        }
        oldestStored = oldest;
        writer.finish(new Meta(oldest, nowMillis, hasPrograms, upgraded, numbering), changes);
    }

    private boolean storeIfExpired(Write write, Changes changes) {
        if (write.version() > oldest) {
            return false;
        }
        String family = families.name(write.incarnation());
        if (write.isDeferred() && family != null) {
            changes.writeUnread(family, write.key(), Layout.valueOf(write.image()));
        }
        return true;
    }

    /**
     * Called once the batch is stored. Frees the writes that have left the history, since readers then find them in the
     * store.
     */
    void stored() {
        replace(window.dropThrough(oldest));
    }
}
