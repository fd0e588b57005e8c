package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.runtime.Effects;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The log of one node, without the entries that were compacted. It keeps the term and the log sequence number (LSN) of
 * every entry in memory. The newest entries are cached too; older ones must be read from disk.
 *
 * <p>The log on disk is never truncated. A later record with the same index replaces the earlier entry and all that
 * follow it, also during replay.
 *
 * <p>Invariant: LSNs increase with the index, and terms never decrease.
 */
final class RaftLog {

    /** How many bytes of entries stay in memory although no peer is known to need them. */
    private static final long RECENT_BYTES = 128 << 10;

    private final Journal journal;
    private final long cachedBytesMax;
    private final EntryIndex entries = new EntryIndex();

    private long baseIndex;
    private long baseTerm;
    private long baseLsn;
    private boolean baseKnown;
    private boolean baseGuessed;
    private long durableIndex;
    private long cachedFrom = 1;
    private long cachedBytes;

    RaftLog(Journal journal, long cachedBytesMax) {
        this.journal = journal;
        this.cachedBytesMax = cachedBytesMax;
        entries.startAt(1);
    }

    // ---- queries ----

    /** The index just before the first entry of the log. Its term is still known. */
    long baseIndex() {
        return baseIndex;
    }

    long lastIndex() {
        return entries.last();
    }

    long lastTerm() {
        return term(lastIndex());
    }

    /** The index up to which the entries are durable on this node. */
    long durableIndex() {
        return durableIndex;
    }

    /** The LSN of the oldest record that a replay needs to rebuild this log. */
    long baseLsn() {
        return baseLsn;
    }

    /** @param index from {@link #baseIndex} to {@link #lastIndex} */
    long term(long index) {
        return index == baseIndex ? baseTerm : entries.term(index);
    }

    long lsn(long index) {
        return entries.lsn(index);
    }

    int size(long index) {
        return entries.size(index);
    }

    /** The entry at {@code index}, which must be above {@link #baseIndex}; null if it is not in memory. */
    @Nullable
    Entry cached(long index) {
        return entries.entry(index);
    }

    /** Whether the log has an entry with this index and term. */
    boolean matches(long index, long term) {
        return index >= baseIndex && index <= lastIndex() && term(index) == term;
    }

    /** Whether another log with this last entry is at least as up-to-date (§5.4.1). */
    boolean isUpToDate(long otherLastTerm, long otherLastIndex) {
        return otherLastTerm != lastTerm() ? otherLastTerm > lastTerm() : otherLastIndex >= lastIndex();
    }

    /**
     * Finds the last entry, at or before {@code index}, whose term is at most {@code term}. The search stops at the
     * base index, without comparing its term.
     */
    long lastOfTermAtMost(long term, long index) {
        long low = Math.min(index, baseIndex);
        long high = Math.min(index, lastIndex());
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (term(middle) <= term) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /**
     * Entries from {@code from} on, at least one, and more as long as they fit into {@code bytesMax}; null if the first
     * one is not in memory.
     */
    @Nullable
    List<Entry> slice(long from, long bytesMax) {
        List<Entry> slice = new ArrayList<>();
        long bytes = 0;
        for (long index = from; index <= lastIndex(); index++) {
            Entry entry = entries.entry(index);
            if (entry == null) {
                return slice.isEmpty() ? null : slice;
            }
            bytes += entry.size();
            if (!slice.isEmpty() && bytes > bytesMax) {
                break;
            }
            slice.add(entry);
        }
        return slice;
    }

    // ---- changes ----

    void append(Entry entry, Effects<?> effects) {
        check(entry.index() == lastIndex() + 1, "entry %d after %d", entry.index(), lastIndex());
        check(entry.term() >= lastTerm(), "term %d after %d", entry.term(), lastTerm());
        add(entry, journal.write(entry.encoded(), effects));
    }

    private void add(Entry entry, long lsn) {
        long index = entry.index();
        check(index > durableIndex, "new entry %d, durable up to %d", index, durableIndex);
        entries.add(entry, lsn);
        cachedBytes += entry.size();
        while (cachedBytes > cachedBytesMax && cachedFrom < lastIndex()) {
            forgetOldest();
        }
    }

    private void forgetOldest() {
        cachedBytes -= entries.size(cachedFrom);
        entries.forget(cachedFrom);
        cachedFrom++;
    }

    /**
     * Evicts cached entries below {@code index}, which no node is known to need, except for the newest ones. Long-lived
     * entries would slow down garbage collection.
     */
    void forgetBelow(long index) {
        while (cachedBytes > RECENT_BYTES && cachedFrom < Math.min(index, lastIndex())) {
            forgetOldest();
        }
    }

    /** Evicts all cached entries below {@code index}. */
    void forgetAllBelow(long index) {
        while (cachedFrom < index) {
            forgetOldest();
        }
    }

    /**
     * Drops the entries from {@code index} on. The caller must append the replacing entries next: the truncation has no
     * record of its own, and only those entries make it persistent.
     */
    void truncateFrom(long index) {
        check(index > baseIndex, "entries from %d on are cut, below the base %d", index, baseIndex);
        for (long i = Math.max(index, cachedFrom); i <= lastIndex(); i++) {
            cachedBytes -= entries.size(i);
        }
        entries.cutFrom(index);
        cachedFrom = Math.min(cachedFrom, index);
        durableIndex = Math.min(durableIndex, index - 1);
    }

    /** Discards all entries, and restarts the log after {@code index}. */
    void beginAfter(long index, long term, Effects<?> effects) {
        check(index >= baseIndex, "the log begins after %d, and began after %d", index, baseIndex);
        setBase(index, term, journal.write(Records.beginning(index, term), effects));
        durableIndex = index;
    }

    private void setBase(long index, long term, long lsn) {
        entries.startAt(index + 1);
        baseIndex = index;
        baseTerm = term;
        baseLsn = lsn;
        baseKnown = true;
        baseGuessed = false;
        cachedFrom = index + 1;
        cachedBytes = 0;
    }

    /** Forgets the entries up to {@code index}, but not the term of {@code index}. */
    void compactTo(long index) {
        if (index <= baseIndex) {
            return;
        }
        baseTerm = term(index);
        baseLsn = lsn(index);
        for (long i = cachedFrom; i <= index; i++) {
            cachedBytes -= entries.size(i);
        }
        baseIndex = index;
        entries.dropBelow(index + 1);
        long first = entries.first();
        check(first == baseIndex + 1, "the log begins after %d with entry %d", baseIndex, first);
        cachedFrom = Math.max(cachedFrom, index + 1);
        durableIndex = Math.max(durableIndex, index);
    }

    /** Advances the durable index, now that the records up to {@code lsn} are durable. */
    void onDurable(long lsn) {
        while (durableIndex < lastIndex() && entries.lsn(durableIndex + 1) <= lsn) {
            durableIndex++;
        }
    }

    // ---- replay ----

    /**
     * Adds an entry during replay. The first replayed entry may have any index, since older records were released. If
     * that index is above 1, the entry becomes the log's base, and only its term is kept.
     *
     * @throws IllegalArgumentException if it does not follow the entries before it
     */
    void replay(long lsn, Entry entry) {
        long index = entry.index();
        boolean below = baseKnown && index <= baseIndex;
        if (!baseKnown || (below && baseGuessed)) {
            boolean isFirstEntry = index == 1;
            setBase(isFirstEntry ? 0 : index, isFirstEntry ? 0 : entry.term(), lsn);
            baseGuessed = true;
            if (!isFirstEntry) {
                return;
            }
        } else if (below || index > lastIndex() + 1) {
            throw new IllegalArgumentException(
                    "entry " + index + " follows a log from " + baseIndex + " to " + lastIndex());
        }
        if (index <= lastIndex()) {
            truncateFrom(index);
        }
        add(entry, lsn);
    }

    /** Decodes the loaded records from {@code firstLsn} on, and returns the entries that are still part of the log. */
    List<Entry> entriesAt(long firstLsn, List<Bytes> records) {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < records.size(); i++) {
            if (!Records.isEntry(records.get(i))) {
                continue;
            }
            Entry entry = Records.entry(records.get(i));
            long index = entry.index();
            boolean present = index > baseIndex && index <= lastIndex();
            if (present && lsn(index) == firstLsn + i) {
                check(entry.term() == term(index), "entry %d has another term on disk: %d", index, entry.term());
                entries.add(entry);
            }
        }
        return entries;
    }

    void replayBeginning(long lsn, long index, long term) {
        setBase(index, term, lsn);
    }

    /**
     * Ends the replay by resetting the durable index to the base. The replayed entries count as durable only once
     * {@link #onDurable} reports them.
     */
    void startAtBase() {
        durableIndex = baseIndex;
    }

    void checkInvariants() {
        check(durableIndex <= lastIndex(), "durable %d beyond %d", durableIndex, lastIndex());
        check(baseIndex <= durableIndex, "base %d beyond durable %d", baseIndex, durableIndex);
    }
}
