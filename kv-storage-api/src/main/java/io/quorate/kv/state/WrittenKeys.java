package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvView;
import io.quorate.kv.state.HistoryRecord.WrittenKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The keys that were written lately, in order. A read of a range at an old version looks for old
 * values of these alone. Used by many readers, which update it from the history.
 *
 * <p>Invariant: it holds every key that was written above {@link #after} and up to {@link
 * #through}, with the newest of these versions.
 */
final class WrittenKeys {

    /**
     * The largest gap of versions that is read from the history. After a larger one, the set starts
     * empty.
     */
    private static final long GAP_MAX = 1_000;

    /** How many keys are read at least before some are forgotten. */
    private static final long FORGOTTEN_MIN = 10_000;

    /** By the version that created the column family. */
    private final Map<Long, TreeMap<Bytes, Long>> families = new HashMap<>();

    /** Whether all calls read one version of one held state, whose history does not grow. */
    private final boolean isHeld;

    private boolean wasRead;
    private long after;
    private long through;

    /** How many keys were left when some were last forgotten. */
    private long left;

    /** How many were read since then. */
    private long added;

    WrittenKeys(boolean isHeld) {
        this.isHeld = isHeld;
    }

    /**
     * The first keys in a range that were written above a version.
     *
     * @param view the present state, or an earlier one
     * @param incarnation the version that created the column family
     * @param reverse whether to go from the largest key down
     * @param most how many at most
     */
    synchronized List<Bytes> above(
            long version,
            KvView view,
            long incarnation,
            KeyRange range,
            boolean reverse,
            int most) {
        // To find the end of a held history, RocksDB steps over all that was written since.
        if (!isHeld || !wasRead) {
            readUpTo(view, version);
            wasRead = true;
        }
        List<Bytes> keys = new ArrayList<>();
        for (Map.Entry<Bytes, Long> written : part(incarnation, range, reverse).entrySet()) {
            if (written.getValue() > version) {
                keys.add(written.getKey());
                if (keys.size() == most) {
                    break;
                }
            }
        }
        return keys;
    }

    private NavigableMap<Bytes, Long> part(long incarnation, KeyRange range, boolean reverse) {
        NavigableMap<Bytes, Long> part =
                families.getOrDefault(incarnation, new TreeMap<>()).tailMap(range.begin(), true);
        if (range.end().isPresent()) {
            part = part.headMap(range.end().get(), false);
        }
        return reverse ? part.descendingMap() : part;
    }

    /** Reads the missing history between a version and the end of a view. */
    private void readUpTo(KvView view, long version) {
        long oldest = StateRecords.meta(view).oldest();
        if (version - through > GAP_MAX || !isConnected(view, oldest)) {
            families.clear();
            left = 0;
            added = 0;
            after = version;
            through = version;
        }
        forgetUpTo(oldest);
        if (version < after) {
            read(view, version, after);
            after = version;
        }
        // The view may contain more versions than its position says.
        long last = read(view, through, Long.MAX_VALUE);
        through = Math.max(last, Math.max(through, view.position()));
    }

    /** Whether a view has all the history between {@code oldest} and the known keys. */
    private boolean isConnected(KvView view, long oldest) {
        return oldest <= through && after <= view.position();
    }

    /** Forgets keys that no reader can need, but not at each call. */
    private void forgetUpTo(long oldest) {
        if (oldest > after && added > Math.max(FORGOTTEN_MIN, left)) {
            families.values().forEach(keys -> keys.values().removeIf(version -> version <= oldest));
            families.values().removeIf(TreeMap::isEmpty);
            left = families.values().stream().mapToLong(TreeMap::size).sum();
            added = 0;
            after = oldest;
        }
    }

    /**
     * Adds the keys that were written above a version.
     *
     * @param upTo the last version to read
     * @return the last version that was read, or {@code from}
     */
    private long read(KvView view, long from, long upTo) {
        HistoryCursor history = new HistoryCursor(view, from);
        long version = from;
        while (history.next() && history.version() <= upTo) {
            version = history.version();
            add(history.record().keys(), version);
        }
        return version;
    }

    private void add(List<WrittenKey> keys, long version) {
        for (WrittenKey written : keys) {
            families.computeIfAbsent(written.incarnation(), made -> new TreeMap<>())
                    .merge(written.key(), version, Math::max);
        }
        added += keys.size();
    }
}
