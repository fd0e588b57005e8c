package io.quorate.mock.core;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.mock.core.MockMessage.Entry;
import io.quorate.runtime.Effects;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The persistent state of a node: its epoch, its vote and all entries. Only the newest entries stay in memory; older
 * ones are loaded from storage on demand.
 *
 * <p>Invariant: positions have no gaps, and the LSNs of the entries grow with their positions. So the durable entries
 * are always a prefix of the log.
 */
final class MockLog {

    /** Consecutive entries of one epoch, each stored at the LSN {@code position + lsnOffset}. */
    private record Run(long epoch, long lsnOffset) {}

    /** Holds the current epoch and the vote in it. */
    private static final byte EPOCH_RECORD = 1;

    /** Holds a position and an entry, which replaces all entries from that position on. */
    private static final byte ENTRY_RECORD = 2;

    private static final int RECENT_MAX = 8_192;
    private static final long RECENT_BYTES_MAX = 8 << 20;
    private static final long LOAD_BYTES_MAX = 1 << 20;

    /** The runs by their first position. Position 0 belongs to epoch 0. */
    private final TreeMap<Long, Run> runs = new TreeMap<>(Map.of(0L, new Run(0, 0)));

    private final List<Entry> recent = new ArrayList<>();
    private long firstRecent = 1;
    private long recentBytes;

    /** The records that the last load returned. */
    private List<Bytes> loaded = List.of();

    private long firstLoadedLsn;
    private boolean isLoading;

    private long epoch;
    private int votedFor;
    private long lastLsn;
    private long durablePosition;

    void replay(long lsn, Bytes record) {
        if (lsn != lastLsn + 1) {
            throw invalid(lsn, "does not follow record " + lastLsn);
        }
        lastLsn = lsn;
        ByteBuffer in = record.asByteBuffer();
        byte type = in.get();
        long number = MockCodec.natural(in);
        if (type == EPOCH_RECORD) {
            epoch = number;
            votedFor = in.getInt();
        } else if (type == ENTRY_RECORD && number >= 1 && number <= lastPosition() + 1) {
            index(number, MockCodec.readEntry(in));
        } else {
            throw invalid(lsn, "is neither an epoch nor an entry up to " + (lastPosition() + 1));
        }
        onDurable(lsn);
    }

    private static RuntimeException invalid(long lsn, String problem) {
        return new ConsensusError.StorageFailed("record " + lsn + " " + problem).asException();
    }

    long epoch() {
        return epoch;
    }

    /** The ID of the node that this node voted for in {@link #epoch}; 0 if it has not voted. */
    int votedFor() {
        return votedFor;
    }

    /** Stores the epoch and the vote, and returns the LSN of their record. */
    long saveEpoch(long newEpoch, int vote, Effects<?> effects) {
        epoch = newEpoch;
        votedFor = vote;
        ByteBuffer out = ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES).put(EPOCH_RECORD);
        lastLsn = effects.append(Bytes.wrap(out.putLong(epoch).putInt(vote).array()));
        return lastLsn;
    }

    /** Stores an entry at a position, and discards all entries from that position on. */
    void put(long position, Entry entry, Effects<?> effects) {
        ByteBuffer out = ByteBuffer.allocate(1 + Long.BYTES + entry.size());
        MockCodec.writeEntry(out.put(ENTRY_RECORD).putLong(position), entry);
        lastLsn = effects.append(Bytes.wrap(out.array()));
        index(position, entry);
    }

    /** Adds the entry of the newest record to the state in memory. */
    private void index(long position, Entry entry) {
        if (position <= lastPosition()) {
            runs.tailMap(position).clear();
            firstRecent = Math.min(firstRecent, position);
            forget(recent.subList((int) (position - firstRecent), recent.size()));
            durablePosition = Math.min(durablePosition, position - 1);
        }
        Run run = new Run(entry.epoch(), lastLsn - position);
        if (!run.equals(runOf(position))) {
            runs.put(position, run);
        }
        recent.add(entry);
        recentBytes += entry.size();
    }

    private void forget(List<Entry> partOfRecent) {
        partOfRecent.forEach(entry -> recentBytes -= entry.size());
        partOfRecent.clear();
    }

    /** Advances the durable position. If too many entries are in memory, evicts the oldest durable entries. */
    void onDurable(long lsn) {
        while (durablePosition < lastPosition() && lsnOf(durablePosition + 1) <= lsn) {
            durablePosition++;
        }
        if (recent.size() > RECENT_MAX || recentBytes > RECENT_BYTES_MAX) {
            // Evict half at once, so that the remaining entries are rarely moved.
            int count = (int) Math.min((recent.size() + 1) / 2, durablePosition - firstRecent + 1);
            forget(recent.subList(0, count));
            firstRecent += count;
        }
    }

    long lastPosition() {
        return firstRecent + recent.size() - 1;
    }

    long durablePosition() {
        return durablePosition;
    }

    long epochAt(long position) {
        return runOf(position).epoch;
    }

    private long lsnOf(long position) {
        return position + runOf(position).lsnOffset;
    }

    private Run runOf(long position) {
        return Objects.requireNonNull(runs.floorEntry(position)).getValue();
    }

    /** The entry at a position, or null if the caller must {@link #load} it first. */
    @Nullable
    Entry entry(long position) {
        if (position >= firstRecent) {
            return recent.get((int) (position - firstRecent));
        }
        long index = lsnOf(position) - firstLoadedLsn;
        if (index < 0 || index >= loaded.size()) {
            return null;
        }
        Bytes record = loaded.get((int) index);
        return MockCodec.readEntry(record.slice(1 + Long.BYTES, record.size()).asByteBuffer());
    }

    /** Starts to load evicted entries from a position on, unless another load is in flight. */
    void load(long position, Effects<?> effects) {
        if (!isLoading) {
            isLoading = true;
            effects.load(lsnOf(position), lsnOf(firstRecent - 1), LOAD_BYTES_MAX);
        }
    }

    void onLoaded(long firstLsn, List<Bytes> records) {
        isLoading = false;
        firstLoadedLsn = firstLsn;
        loaded = records;
    }
}
